/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "systemd_packages.h"

#include <fcntl.h>
#include <stddef.h>
#include <unistd.h>

/* Only tests the lock: taking it would make the package manager fail. */
static bool has_writer(const char *path)
{
	struct flock lock = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	bool locked;

	if (fd < 0)
		return false;
	locked = fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
	close(fd);
	return locked;
}

bool systemd_packages_are_changing(void)
{
	static const char *const locks[] = {
		"/var/lib/dpkg/lock-frontend", /* apt holds it between its calls of dpkg */
		"/var/lib/dpkg/lock",
		"/var/lib/rpm/.rpm.lock",
		"/usr/lib/sysimage/rpm/.rpm.lock",
	};

	for (size_t i = 0; i < sizeof(locks) / sizeof(locks[0]); i++)
		if (has_writer(locks[i]))
			return true;
	return false;
}
