/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The quoted messages are those of fence-agents 4.12. */
#include "agent_advice.h"

#include <string.h>

#include "agent_input.h"
#include "agent_kind.h"

#define NO_LOGIN "Unable to connect/login"

#define CERTIFICATE                                                                                \
	"If the device has a self-signed certificate, add the option ssl_insecure=1, or let this " \
	"node trust the certificate"

static bool is_agent(const struct fencing_config *fencing, const char *prefix)
{
	return strncmp(basename(fencing->agent), prefix, strlen(prefix)) == 0;
}

static bool verifies_certificate(const struct fencing_config *fencing)
{
	return !agent_input_option(fencing, "ssl_insecure");
}

static bool is_bound_to_proxmox_host(const struct fencing_config *fencing)
{
	return is_agent(fencing, "fence_pve") && !agent_input_option(fencing, "pve_node_auto") &&
	       (agent_input_option(fencing, "pve_node") || agent_input_option(fencing, "nodename"));
}

static const char *advise_on_proxmox_login(const struct fencing_config *fencing,
					   const char *failure)
{
	const char *user = agent_input_option(fencing, "username");

	if (user && strchr(user, '!'))
		return "fence_pve cannot use an API token. Create a user with a password";
	if (!strstr(failure, "Connection failed"))
		return "Check the password, and that the user name has its realm, as in zcsmgr@pve";
	return verifies_certificate(fencing) ? CERTIFICATE
					     : "Check the address, and that TCP port 8006 is open";
}

static const char *advise_on_proxmox(const struct fencing_config *fencing, const char *failure)
{
	if (strstr(failure, agent_kind_missing))
		return "Enterprise Linux does not package it: see virtual-machines.md in the "
		       "manual";
	if (strstr(failure, NO_LOGIN))
		return advise_on_proxmox_login(fencing, failure);
	if (strstr(failure, "pve-node must be supplied"))
		return "Add the option pve_node_auto=1";
	if (strstr(failure, "Timed out waiting to power"))
		return "A backup may have locked the VM, or the user lacks VM.PowerMgmt";
	if (!strstr(failure, "Unable to obtain correct plug status"))
		return NULL;
	if (is_bound_to_proxmox_host(fencing))
		return "If the VM was migrated, replace the name of its host with pve_node_auto=1";
	return "Check that plug is the VM's id, that the user has VM.Audit for it, and that its "
	       "host is up";
}

const char *agent_advice(const struct fencing_config *fencing, const char *failure)
{
	if (is_agent(fencing, "fence_pve"))
		return advise_on_proxmox(fencing, failure);
	if (is_agent(fencing, "fence_virsh") && strstr(failure, agent_kind_missing))
		return "On Enterprise Linux the package is fence-agents-virsh";
	if (is_agent(fencing, "fence_virsh") && strstr(failure, "existing name/UUID"))
		return "Check that libvirtd runs and that the domain is defined on that host. "
		       "A user other than root needs use_sudo=1";
	if ((is_agent(fencing, "fence_vmware_") || is_agent(fencing, "fence_redfish")) &&
	    strstr(failure, NO_LOGIN) && verifies_certificate(fencing))
		return CERTIFICATE;
	return NULL;
}

const char *agent_advice_for_migration(const struct fencing_config *fencing)
{
	return is_bound_to_proxmox_host(fencing)
		       ? "Replace the name of its host with pve_node_auto=1"
		       : NULL;
}
