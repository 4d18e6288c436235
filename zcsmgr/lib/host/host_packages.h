/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lists Zimbra's packages on this host, from the database of dpkg or rpm. */
#ifndef ZCSMGR_HOST_PACKAGES_H
#define ZCSMGR_HOST_PACKAGES_H

#include <stdbool.h>

/* Matches the patches, such as zimbra-mta-patch, and the bundled servers as well. */
#define HOST_PACKAGES_PATTERN "zimbra-*"

enum { HOST_PACKAGES = 512 }; /* a server with all roles has about 200 */

struct host_package {
	char name[96];
	char version[96];
	bool unfinished; /* dpkg has not configured the package, or rpm has two versions of it */
	bool held;	 /* by `apt-mark hold`, or by `dnf versionlock` at this version */
};

struct host_packages {
	bool from_rpm;
	unsigned count;
	struct host_package all[HOST_PACKAGES];
};

/* Returns false if the package manager fails, hangs, or may not be asked during an update. A host
 * with neither has no packages. */
bool host_packages_read(struct host_packages *packages);

#endif
