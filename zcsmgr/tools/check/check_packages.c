/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks that Zimbra's packages are held and completely installed. Each node has its own package
 * database, but their files are on the replicated disk. So a routine upgrade of the system would
 * change a running Zimbra, or write into the standby's empty mount point.
 */
#include "check_subjects.h"
#include "host.h"
#include "host_packages.h"

#define OBJECT	 "Zimbra's packages"
#define PATTERN	 "'" HOST_PACKAGES_PATTERN "'"
#define APT_HOLD "apt-mark hold " PATTERN
#define MANUAL	 ZCSMGR_DOC_DIR "/zimbra.md"
/* dnf adds no lock if one already matches the pattern. */
#define DNF_HOLD                                                                                   \
	"dnf install python3-dnf-plugin-versionlock; dnf versionlock delete " PATTERN              \
	"; dnf versionlock add " PATTERN

static void check_holds(struct check *check, const struct host_packages *packages)
{
	const char *example = NULL;
	unsigned count = 0;

	for (unsigned i = 0; i < packages->count; i++)
		if (!packages->all[i].held && count++ == 0)
			example = packages->all[i].name;
	if (count == 0)
		check_report_add(check, FINDING_OK, OBJECT, "%u installed, all held",
				 packages->count);
	else
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "%u of %u not held, such as %s, so an upgrade of the system would "
				 "patch Zimbra on this node alone. Run `%s`, and install patches "
				 "as described in " MANUAL,
				 count, packages->count, example,
				 packages->from_rpm ? DNF_HOLD : APT_HOLD);
}

static void check_finished(struct check *check, const struct host_packages *packages)
{
	for (unsigned i = 0; i < packages->count; i++) {
		if (!packages->all[i].unfinished)
			continue;
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "the installation of %s is unfinished; `dpkg --audit` lists all "
				 "such packages. See \"If a step fails\" in " MANUAL,
				 packages->all[i].name);
		return;
	}
}

void check_packages(struct check *check)
{
	static struct host_packages packages;

	if (!host_runs_zimbra(check->config, check->node))
		return;
	if (!host_packages_read(&packages)) {
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "not checked or compared: the package database did not answer. "
				 "Run `%s " PATTERN "` to see why",
				 packages.from_rpm ? "rpm -qa" : "dpkg-query -W");
	} else if (packages.count > 0) {
		check_holds(check, &packages);
		check_finished(check, &packages);
	}
}
