/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "health_validate.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cleanup.h"
#include "config_guard.h"
#include "health_checks.h"
#include "health_endpoints.h"
#include "text.h"

/* ---- commands ------------------------------------------------------------------------------- */

static bool is_on_storage(const struct driver_context *context, const char *path)
{
	for (const struct resource_config *below = context->service->resources;
	     below != context->resource; below++)
		if (below->type == RESOURCE_FILESYSTEM &&
		    config_lies_in(path, below->filesystem.directory))
			return true;
	return false;
}

static void validate_command(const struct driver_context *context, const char *path,
			     struct driver_report *report)
{
	char place[CONFIG_PATH_SIZE];
	struct stat found;
	bool exists = stat(path, &found) == 0;

	if (!exists && is_on_storage(context, path))
		driver_report(report, FINDING_WARNING,
			      "the health check %s is on the service's storage, and was not found "
			      "on this node; run `zcsmgr check` on the active node",
			      path);
	else if (!exists)
		driver_report(report, FINDING_ERROR,
			      "the health check %s does not exist; install it on every node", path);
	else if (!S_ISREG(found.st_mode) || access(path, X_OK) != 0)
		driver_report(report, FINDING_ERROR,
			      "the health check %s is not an executable file; correct 'command', "
			      "or run `chmod +x %s`",
			      path, text_shell_word(path));
	else if (!config_guard_path(path, place, sizeof(place)))
		driver_report(report, FINDING_ERROR,
			      "%s is writable by non-root users, and the health check runs as "
			      "root; run `chown root:root %s && chmod go-w %s`",
			      place, text_shell_word(place), text_shell_word(place));
}

/* ---- network checks ------------------------------------------------------------------------- */

static const struct resource_config *find_vip(const struct service_config *service, const char *ip)
{
	config_each_resource(resource, service, RESOURCE_ADDRESS)
		if (strcmp(resource->address.ip, ip) == 0)
			return resource;
	return NULL;
}

static bool is_foreign(const char *ip)
{
	struct health_part part = {0};
	const struct health_endpoint *endpoint = part.endpoints;
	auto_close int fd = -1;

	health_endpoints_add_ip(&part, ip, 0);
	fd = socket(endpoint->address.any.sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return errno == EAFNOSUPPORT;
	return bind(fd, &endpoint->address.any, endpoint->length) != 0;
}

static void validate_ip(const struct driver_context *context, const char *name, const char *ip,
			struct driver_report *report)
{
	const struct resource_config *vip = find_vip(context->service, ip);

	if (vip && vip > context->resource)
		driver_report(report, FINDING_ERROR,
			      "the health check of %s connects to the VIP %s, which starts later; "
			      "move the VIP before this resource in the stack, or remove 'ip'",
			      name, ip);
	else if (!vip && is_foreign(ip))
		driver_report(report, FINDING_ERROR,
			      "the health check of %s connects to %s, which is neither an address "
			      "of this node nor a VIP of the service; correct or remove 'ip'",
			      name, ip);
}

static void validate_network(const struct driver_context *context,
			     const struct health_check_config *check, struct driver_report *report)
{
	bool is_tls_port = check->port == 443 || check->port == 465 || check->port == 636 ||
			   check->port == 993 || check->port == 995;
	char name[HEALTH_NAME_SIZE];

	health_checks_name(check, name);
	if (check->port != 0 && check->place[0])
		validate_ip(context, name, check->place, report);
	if (is_tls_port && check->type != HEALTH_TLS && check->type != HEALTH_TCP)
		driver_report(report, FINDING_WARNING,
			      "the health check of %s does not use TLS, but servers on that port "
			      "usually do; write type = \"tls\"",
			      name);
}

void health_validate(const struct driver_context *context, struct driver_report *report)
{
	const struct health_config *checks = &context->resource->checks;

	for (unsigned i = 0; i < checks->count; i++)
		if (checks->of[i].type == HEALTH_COMMAND)
			validate_command(context, checks->of[i].path, report);
		else
			validate_network(context, &checks->of[i], report);
}
