/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_fencing.h"

#include <string.h>

#include "config_value.h"

static void read_option(struct reader *reader, const config_setting_t *setting,
			struct fencing_config *fencing)
{
	char *name = fencing->options[fencing->option_count].name;
	char *value = fencing->options[fencing->option_count].value;
	const char *key = config_setting_name(setting);

	if (strlen(key) >= sizeof(fencing->options[0].name)) {
		reader_fail(reader, setting,
			    "the option '%.20s...' is too long; at most %d characters are allowed",
			    key, CONFIG_NAME_SIZE - 1);
		return;
	}
	if (strcmp(key, "action") == 0) {
		reader_fail(reader, setting,
			    "'action' is set by zcsmgr itself; remove it from 'options'");
		return;
	}
	if (reader_option(reader, setting, value, sizeof(fencing->options[0].value)) != 0)
		return;
	strcpy(name, key);
	fencing->option_count++;
}

static void read_options(struct reader *reader, const config_setting_t *group,
			 struct fencing_config *fencing)
{
	const config_setting_t *options =
		reader_group(reader, group, "options",
			     "a group, such as { ip = \"10.0.0.1\"; username = \"admin\"; }");

	if (!options)
		return;
	if (config_setting_length(options) > CONFIG_OPTIONS) {
		reader_fail(reader, options, "'options' has %d elements; at most %d are allowed",
			    config_setting_length(options), CONFIG_OPTIONS);
		return;
	}
	reader_each(element, options)
		read_option(reader, element, fencing);
}

static void check_node(struct reader *reader, const config_setting_t *setting,
		       const struct config *config, const struct fencing_config *fencing)
{
	if (!reader->nodes_unknown && !config_serves(config, fencing->node))
		reader_fail(reader, setting,
			    "fencing is configured for '%s', but no service lists that node in "
			    "'nodes'; correct the name or remove the entry",
			    fencing->node);
}

static const char *find_option(const struct fencing_config *fencing, const char *name)
{
	for (unsigned i = 0; i < fencing->option_count; i++)
		if (strcmp(fencing->options[i].name, name) == 0)
			return fencing->options[i].value;
	return NULL;
}

static bool is_same_device(const struct fencing_config *one, const struct fencing_config *other)
{
	if (strcmp(one->agent, other->agent) != 0 || one->option_count != other->option_count)
		return false;
	for (unsigned i = 0; i < one->option_count; i++) {
		const char *value = find_option(other, one->options[i].name);

		if (!value || strcmp(value, one->options[i].value) != 0)
			return false;
	}
	return true;
}

/* Checks the last entry for conflicts with the earlier ones. */
static void check_others(struct reader *reader, const config_setting_t *setting,
			 const struct config *config, const struct fencing_config *last)
{
	for (const struct fencing_config *other = config->fencing; other < last; other++) {
		if (last->node[0] == '\0' || strcmp(other->node, last->node) != 0)
			continue;
		if (is_same_device(other, last))
			reader_fail(reader, setting,
				    "duplicate fencing entry for '%s' with the same agent and "
				    "options; remove one",
				    last->node);
		else if (other->level == last->level && (other->reboot || last->reboot))
			reader_fail(reader, setting,
				    "an agent with action = \"reboot\" must be alone in its level, "
				    "because it does not keep '%s' powered off until the other "
				    "agents finish; give it another 'level'",
				    last->node);
	}
}

static void read_action(struct reader *reader, const config_setting_t *group,
			struct fencing_config *fencing)
{
	const config_setting_t *setting = config_setting_get_member(group, "action");
	char action[CONFIG_NAME_SIZE];

	if (!setting || reader_text(reader, setting, action, sizeof(action)) != 0)
		return;
	fencing->reboot = strcmp(action, "reboot") == 0;
	if (!fencing->reboot && strcmp(action, "off") != 0)
		reader_fail(reader, setting, "'action' must be \"off\" or \"reboot\"");
	if (fencing->reboot && !fencing->power_on)
		reader_fail(reader, setting,
			    "'action' is \"reboot\", which powers the node on again, but "
			    "'power_on' is false; remove one");
}

static void read_agent(struct reader *reader, const config_setting_t *setting,
		       struct fencing_config *fencing)
{
	const char *text = config_setting_get_string(setting);

	if (text && text[0] == '/')
		reader_path(reader, setting, fencing->agent, sizeof(fencing->agent));
	else if (text && strchr(text, '/'))
		reader_fail(reader, setting,
			    "'agent' is '%s'; give the name of a program in PATH, such as "
			    "\"fence_ipmilan\", or an absolute path",
			    reader_shown(reader, text));
	else
		reader_name(reader, setting, fencing->agent, sizeof(fencing->agent));
}

void config_fencing_read(struct reader *reader, const config_setting_t *group,
			 struct config *config)
{
	struct fencing_config *fencing = &config->fencing[config->fencing_count++];
	const config_setting_t *node = config_setting_get_member(group, "node");
	const config_setting_t *agent = config_setting_get_member(group, "agent");

	reader->has_secrets = true;
	config_values_expect(reader, group, &config_fencing_settings);
	if (reader_name(reader, node, fencing->node, sizeof(fencing->node)) == 0)
		check_node(reader, node, config, fencing);
	if (agent)
		read_agent(reader, agent, fencing);
	read_options(reader, group, fencing);
	config_values_read(reader, group, config_fencing_settings.rows, fencing);
	read_action(reader, group, fencing);
	check_others(reader, node, config, fencing);
	reader->has_secrets = false;
}
