/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `needs`: units that run on every node, and that zcsmgr neither starts nor stops. Each node
 * reports the first one that is not active there, and is then not eligible (election.c). A service
 * that already runs there is not stopped for it. It moves if another node is eligible.
 *
 * A Zimbra without slapd also needs one of its remote LDAP servers, which each node probes. A node
 * that reaches none is not eligible either. But it may have probed outdated servers, so it gets the
 * service if no node is eligible; Zimbra's start then reads the true list, and waits. The service
 * moves only to a node that has reached a server.
 */
#include "needs.h"

#include "election.h"
#include "update.h"
#include "view.h"

#include <string.h>

enum { GRACE_MS = 60000 }; /* outlasts a restart of the unit or of slapd, or a package upgrade */

void needs_take(struct core *core, struct service *service, unsigned unmet)
{
	service->needs.known = true;
	service->needs.unmet = unmet;
	model_announce(core);
}

unsigned needs_unmet(const struct service *service)
{
	if (service->config->needs_count == 0)
		return CORE_NEEDS_MET;
	return service->needs.known ? service->needs.unmet : CORE_NEEDS_UNKNOWN;
}

void needs_take_ldap(struct core *core, struct service *service, bool probed, bool reached)
{
	if (probed && reached == (service->needs.ldap == CARRIER_LOST))
		update_record(core, reached ? REASON_LDAP_OK : REASON_LDAP_LOST, service, CORE_NONE,
			      core->self, 0);
	service->needs.ldap = !probed ? CARRIER_UNKNOWN : reached ? CARRIER_OK : CARRIER_LOST;
	model_announce(core);
}

/* What this node lacks and an eligible peer has, as the reason for a move. */
static enum reason_code find_lack(const struct core *core, const struct service *service)
{
	unsigned unmet = needs_unmet(service);
	bool lacks_unit = unmet != CORE_NEEDS_MET && unmet != CORE_NEEDS_UNKNOWN &&
			  service->local.phase == PHASE_ACTIVE;
	bool lacks_ldap = service->needs.ldap == CARRIER_LOST;
	int other = (lacks_unit || lacks_ldap) && view_settled(core)
			    ? election_other(core, service, core->self)
			    : CORE_NONE;

	if (other == CORE_NONE)
		return REASON_NONE;
	if (lacks_unit)
		return REASON_NEEDS_MOVE;
	return service->reported.by[other].ldap == CARRIER_OK ? REASON_LDAP_MOVE : REASON_NONE;
}

enum reason_code needs_must_move(struct core *core, struct service *service)
{
	enum reason_code reason = find_lack(core, service);

	return update_has_lasted(core, reason != REASON_NONE, &service->needs.worse_ms, GRACE_MS)
		       ? reason
		       : REASON_NONE;
}

void needs_reconfigure(struct service *service, const struct service_config *config)
{
	if (!config_next_resource(config, RESOURCE_ZIMBRA, NULL))
		service->needs.ldap = CARRIER_UNKNOWN;
	if (service->config->needs_count != config->needs_count)
		service->needs.known = false;
	for (unsigned i = 0; i < config->needs_count; i++)
		if (strcmp(service->config->needs[i], config->needs[i]) != 0)
			service->needs.known = false;
}
