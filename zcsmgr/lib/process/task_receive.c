/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The helper's side of task.h. */
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "clocks.h"
#include "task_file.h"

static const char *process_name(const struct task *task)
{
	if (task_is_for_resource(task))
		return task->kind == TASK_OPERATION ? "zcsmgr-operate" : "zcsmgr-watch";
	if (task_runs_fence_agents(task))
		return "zcsmgr-fence";
	return task->kind == TASK_ALERT ? "zcsmgr-alert" : "zcsmgr-check";
}

void task_receive(struct task *task)
{
	struct task_file *file = MAP_FAILED;
	struct stat status;
	const char *text;

	prctl(PR_SET_DUMPABLE, 0); /* as in the daemon: a core dump would have the passwords */
	if (fstat(STDIN_FILENO, &status) == 0 && (size_t)status.st_size >= sizeof(*file))
		file = mmap(NULL, (size_t)status.st_size, PROT_READ | PROT_WRITE, MAP_SHARED,
			    STDIN_FILENO, 0);
	if (file == MAP_FAILED)
		_exit(PROCESS_EXIT_NO_HELPER);
	*task = file->task;
	task->service = task->service ? &file->service : NULL;
	task->config = task->config ? &file->config : NULL;
	text = file->texts;
	for (unsigned i = 0; i < TASK_TEXTS; i++) {
		if (!*task_text(task, i))
			continue;
		*task_text(task, i) = text;
		text += strlen(text) + 1;
	}
	process_begin(process_name(task), task->cgroup, STDOUT_FILENO,
		      task->kind == TASK_MONITOR ? &file->repeats : NULL);
	sleep_ms(task->pause_ms);
}
