/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_aliases.h"

#include <errno.h>
#include <fcntl.h>
#include <libmount.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "cleanup.h"
#include "filesystem_alias.h"
#include "filesystem_device.h"
#include "forked.h"
#include "mount_users_place.h"
#include "mount_users_process.h"
#include "proc.h"

enum {
	FIND_MS = 10 * 1000,
	ACT_MS = 3000, /* a path in another namespace may cross a mount of a dead server */
	NAMESPACES = 4096,
};

struct filesystem_aliases *filesystem_aliases_new(void)
{
	void *memory = mmap(NULL, sizeof(struct filesystem_aliases), PROT_READ | PROT_WRITE,
			    MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	return memory == MAP_FAILED ? NULL : memory;
}

void filesystem_aliases_free(struct filesystem_aliases *aliases)
{
	if (aliases)
		munmap(aliases, sizeof(*aliases));
}

/* ---- our own mount -------------------------------------------------------------------------- */

static void identify(struct libmnt_fs *fs, struct filesystem_identity *identity)
{
	const char *root = mnt_fs_get_root(fs), *source = mnt_fs_get_source(fs);

	*identity = (struct filesystem_identity){.device = mnt_fs_get_devno(fs)};
	snprintf(identity->root, sizeof(identity->root), "%s", root ? root : "/");
	snprintf(identity->source, sizeof(identity->source), "%s", source ? source : "");
}

static bool has_identity(struct libmnt_fs *fs, const struct filesystem_identity *identity)
{
	const char *root = mnt_fs_get_root(fs);

	return mnt_fs_get_devno(fs) == identity->device && root &&
	       strcmp(root, identity->root) == 0;
}

void filesystem_aliases_remember(const struct filesystem_config *config, const char *directory)
{
	struct libmnt_table *table = mnt_new_table_from_file("/proc/self/mountinfo");
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_BACKWARD);
	struct filesystem_identity identity;
	struct libmnt_fs *fs;
	struct timespec now;

	clock_gettime(CLOCK_BOOTTIME, &now);
	while (table && iterator && mnt_table_next_fs(table, iterator, &fs) == 0) {
		if (strcmp(mnt_fs_get_target(fs), directory) != 0)
			continue;
		identify(fs, &identity);
		identity.since = (unsigned long long)(now.tv_sec * 1000 + now.tv_nsec / 1000000) *
				 (unsigned long long)sysconf(_SC_CLK_TCK) / 1000;
		filesystem_identity_remember(config, &identity);
		break;
	}
	mnt_free_iter(iterator);
	mnt_unref_table(table);
}

/* The kernel lists the source as the server or the mount helper spells it, and nfs as nfs4. */
static bool has_our_type(const struct filesystem_config *config, struct libmnt_fs *fs)
{
	const char *type = mnt_fs_get_fstype(fs);

	return config_filesystem_source(config) == FILESYSTEM_NAMED && type &&
	       (strcmp(type, config->fstype) == 0 ||
		(strncmp(type, "nfs", 3) == 0 && strncmp(config->fstype, "nfs", 3) == 0));
}

/* Finds our mount among those on the directory: the lowest one that shows the same files as the
   topmost one of ours. */
static void find_ours(struct filesystem_reference *reference)
{
	const struct filesystem_config *config = reference->config;
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_BACKWARD);
	bool known = filesystem_identity_remembered(config, &reference->identity), top = true;
	/* A bind mount is recognised by what is seen at the directory. */
	bool by_sight = config_filesystem_source(config) == FILESYSTEM_DIRECTORY;
	struct libmnt_fs *fs;

	while (iterator && mnt_table_next_fs(reference->table, iterator, &fs) == 0) {
		if (strcmp(mnt_fs_get_target(fs), reference->directory) != 0)
			continue;
		if (has_identity(fs, &reference->identity)) {
			reference->ours = fs;
		} else if (!reference->ours &&
			   (((top || !by_sight) && filesystem_has_source(config, fs)) ||
			    has_our_type(config, fs) ||
			    (!known &&
			     mnt_fs_get_devno(fs) == filesystem_device_remembered(config)))) {
			reference->ours = fs;
			identify(fs, &reference->identity);
			filesystem_identity_remember(config, &reference->identity);
		}
		top = false;
	}
	mnt_free_iter(iterator);
}

/* ---- in a child, which enters other namespaces ---------------------------------------------- */

/* Descriptors for returning to our namespace, and for /proc, which may be missing or different in
   the other namespace. */
struct home {
	int namespace, root, self;
};

static struct home open_home(void)
{
	return (struct home){
		.namespace = open("/proc/self/ns/mnt", O_RDONLY | O_CLOEXEC),
		.root = open("/", O_PATH | O_CLOEXEC),
		.self = open("/proc/self", O_RDONLY | O_DIRECTORY | O_CLOEXEC),
	};
}

static void go_home(const struct home *home)
{
	if (setns(home->namespace, CLONE_NEWNS) != 0 || fchdir(home->root) != 0 || chroot(".") != 0)
		_exit(1);
}

/* Returns false if the process has exited, or if path is not a mount namespace. */
static bool enter(const char *path)
{
	auto_close int namespace = -1;

	mount_users_process_mark_search();
	namespace = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	return namespace >= 0 && setns(namespace, CLONE_NEWNS) == 0;
}

/* ---- finding -------------------------------------------------------------------------------- */

struct search {
	struct filesystem_reference reference;
	struct filesystem_aliases *aliases;
	struct home home;
	unsigned seen_count;
	ino_t seen[NAMESPACES];
};

static unsigned long flags_of(struct libmnt_fs *fs)
{
	const char *options = mnt_fs_get_vfs_options(fs);
	unsigned long flags = 0;

	if (options)
		mnt_optstr_get_flags(options, &flags, mnt_get_builtin_optmap(MNT_LINUX_MAP));
	return flags & (MS_RDONLY | MS_NOSUID | MS_NODEV | MS_NOEXEC);
}

static void add(struct search *search, struct libmnt_fs *fs, const char *namespace)
{
	struct filesystem_aliases *aliases = search->aliases;
	struct filesystem_alias *alias;

	if (aliases->count == FILESYSTEM_ALIASES) {
		aliases->error = E2BIG;
		return;
	}
	alias = &aliases->list[aliases->count++];
	*alias = (struct filesystem_alias){.id = mnt_fs_get_id(fs), .flags = flags_of(fs)};
	snprintf(alias->target, sizeof(alias->target), "%s", mnt_fs_get_target(fs));
	snprintf(alias->namespace, sizeof(alias->namespace), "%s", namespace);
	if (strcmp(alias->target, search->reference.directory) != 0)
		aliases->elsewhere = true;
}

static void search_table(struct search *search, struct libmnt_table *table, const char *namespace,
			 bool older)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_fs *fs;

	if (!iterator)
		search->aliases->error = ENOMEM;
	while (iterator && mnt_table_next_fs(table, iterator, &fs) == 0)
		if (fs != search->reference.ours &&
		    filesystem_is_alias(&search->reference, table, fs, older))
			add(search, fs, namespace);
	mnt_free_iter(iterator);
}

/* The inode number of a namespace that has not been searched yet; otherwise 0. */
static ino_t find_unseen(const struct search *search, const char *namespace)
{
	struct stat file;

	if (stat(namespace, &file) != 0)
		return 0;
	for (unsigned i = 0; i < search->seen_count; i++)
		if (search->seen[i] == file.st_ino)
			return 0;
	return file.st_ino;
}

static void mark_seen(struct search *search, ino_t number)
{
	if (search->seen_count < NAMESPACES)
		search->seen[search->seen_count++] = number;
}

/* Enters the namespace, because /proc/PID/mountinfo omits mounts outside that process's root. */
static void search_namespace(struct search *search, const char *namespace, pid_t pid)
{
	ino_t number = find_unseen(search, namespace);
	struct libmnt_table *table;
	struct proc_facts facts;
	bool older;
	auto_fclose FILE *file = NULL;

	if (number == 0)
		return;
	older = pid != 0 && proc_facts(pid, &facts) &&
		facts.start < search->reference.identity.since;
	if (!enter(namespace))
		return; /* another process may be in the same namespace */
	mark_seen(search, number);
	file = proc_open_at(search->home.self, "mountinfo");
	go_home(&search->home);
	table = mnt_new_table();
	if (table && file && mnt_table_parse_stream(table, file, "mountinfo") == 0)
		search_table(search, table, namespace, older);
	else
		search->aliases->error = EIO;
	mnt_unref_table(table);
}

static void search_processes(struct search *search)
{
	char namespace[64];
	pid_t pid;

	proc_each(pid) {
		snprintf(namespace, sizeof(namespace), "/proc/%d/ns/mnt", pid);
		search_namespace(search, namespace, pid);
	}
}

/* `unshare --mount=FILE` keeps a namespace that has no process. */
static void search_kept_namespaces(struct search *search)
{
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_fs *fs;

	while (iterator && mnt_table_next_fs(search->reference.table, iterator, &fs) == 0)
		if (mnt_fs_match_fstype(fs, "nsfs"))
			search_namespace(search, mnt_fs_get_target(fs), 0);
	mnt_free_iter(iterator);
}

struct finding_aliases {
	const struct filesystem_config *config;
	const char *directory;
	struct filesystem_aliases *aliases;
};

static void find(void *data)
{
	const struct finding_aliases *finding = data;
	struct search search = {
		.reference = {.config = finding->config,
			      .directory = finding->directory,
			      .table = mnt_new_table_from_file("/proc/self/mountinfo")},
		.aliases = finding->aliases,
		.home = open_home(),
	};

	if (!search.reference.table) {
		search.aliases->error = errno ? errno : EIO;
		return;
	}
	find_ours(&search.reference);
	search.aliases->device = search.reference.identity.device;
	search.aliases->mounted = search.reference.ours != NULL;
	if (search.reference.ours)
		add(&search, search.reference.ours, "");
	if (search.aliases->device != 0) {
		mark_seen(&search, find_unseen(&search, "/proc/self/ns/mnt"));
		search_table(&search, search.reference.table, "", false);
		search_processes(&search);
		search_kept_namespaces(&search);
	}
	mnt_unref_table(search.reference.table);
}

int filesystem_aliases_find(struct driver_context *context, const char *directory,
			    struct filesystem_aliases *aliases)
{
	struct finding_aliases finding = {&context->resource->filesystem, directory, aliases};

	aliases->count = 0;
	aliases->error = 0;
	aliases->mounted = aliases->elsewhere = false;
	if (!forked_run(find, &finding, sizeof(finding), FIND_MS))
		aliases->error = ETIMEDOUT;
	if (aliases->error == 0)
		return 0;
	driver_say(context, "cannot list the mounts of %s in all mount namespaces: %s", directory,
		   aliases->error == E2BIG ? "there are too many" : strerror(aliases->error));
	return -1;
}

/* ---- acting --------------------------------------------------------------------------------- */

struct action {
	struct filesystem_aliases *aliases;
	unsigned first;
	bool (*act)(struct filesystem_alias *alias);
	bool done;
};

static bool seal(struct filesystem_alias *alias)
{
	if (alias->flags & MS_RDONLY)
		return true;
	alias->sealed = mount(NULL, alias->target, NULL,
			      MS_REMOUNT | MS_BIND | MS_RDONLY | alias->flags, NULL) == 0;
	return alias->sealed;
}

static bool unseal(struct filesystem_alias *alias)
{
	if (alias->sealed &&
	    mount(NULL, alias->target, NULL, MS_REMOUNT | MS_BIND | alias->flags, NULL) == 0)
		alias->sealed = false;
	return true;
}

/* The kernel refuses to detach a mount that another user's namespace has inherited. Such a mount
   stays read-only. */
static bool detach(struct filesystem_alias *alias)
{
	if (alias->namespace[0])
		umount2(alias->target, MNT_DETACH | UMOUNT_NOFOLLOW);
	return true;
}

/* Upper mounts first. The path may lead to another mount by now, which must not be touched. */
static void act_on_all(void *data)
{
	struct action *action = data;
	const struct home home = open_home();

	action->done = true;
	for (unsigned i = action->aliases->count; action->done && i-- > action->first;) {
		struct filesystem_alias *alias = &action->aliases->list[i];

		if (alias->namespace[0] && !enter(alias->namespace))
			continue;
		if (mount_users_place_mount_at(home.self, AT_FDCWD, alias->target) == alias->id)
			action->done = action->act(alias);
		go_home(&home);
	}
}

static bool act(struct filesystem_aliases *aliases, unsigned first,
		bool (*function)(struct filesystem_alias *alias))
{
	struct action action = {.aliases = aliases, .first = first, .act = function};

	return first >= aliases->count ||
	       (forked_run(act_on_all, &action, sizeof(action), ACT_MS) && action.done);
}

bool filesystem_aliases_seal(struct filesystem_aliases *aliases, unsigned first)
{
	if (act(aliases, first, seal))
		return true;
	filesystem_aliases_unseal(aliases);
	return false;
}

void filesystem_aliases_unseal(struct filesystem_aliases *aliases)
{
	act(aliases, 0, unseal);
}

void filesystem_aliases_detach(struct filesystem_aliases *aliases)
{
	act(aliases, aliases->mounted, detach);
}
