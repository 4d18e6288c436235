/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf_metadata.h"

#include <expat.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct parsing {
	struct ocf_metadata *metadata;
	uint32_t depth;
	struct ocf_parameter *parameter; /* the open element, or NULL */
};

static unsigned long long line_number(XML_Parser parser)
{
#if XML_MAJOR_VERSION * 100 + XML_MINOR_VERSION >= 209 /* deprecates the other function */
	return XML_GetCurrentLineNumber64(parser);
#else
	return XML_GetCurrentLineNumber(parser);
#endif
}

/* "" if there is no such attribute. */
static const char *attribute(const XML_Char **attributes, const char *name)
{
	for (; attributes[0]; attributes += 2)
		if (strcmp(attributes[0], name) == 0)
			return attributes[1];
	return "";
}

/* "20", "20s", "20000ms", "2min", "2m" or "1h"; 0 if it is none of them. */
static uint32_t milliseconds(const char *text)
{
	static const struct {
		const char *name;
		double factor;
	} units[] = {{"", 1000},  {"s", 1000},	{"sec", 1000},	{"ms", 1},
		     {"msec", 1}, {"m", 60000}, {"min", 60000}, {"h", 3600000}};
	char *unit;
	double number = strtod(text, &unit);

	for (size_t i = 0; unit != text && i < sizeof(units) / sizeof(units[0]); i++)
		if (strcmp(unit, units[i].name) == 0 && number >= 0 &&
		    number * units[i].factor < UINT32_MAX)
			return (uint32_t)(number * units[i].factor);
	return 0;
}

static void raise_to(uint32_t *most_ms, uint32_t time_ms)
{
	if (time_ms > *most_ms)
		*most_ms = time_ms;
}

static void begin_parameter(struct parsing *parsing, const XML_Char **attributes)
{
	struct ocf_metadata *metadata = parsing->metadata;
	const char *required = attribute(attributes, "required");

	if (metadata->parameter_count == OCF_PARAMETERS)
		return;
	parsing->parameter = &metadata->parameters[metadata->parameter_count++];
	snprintf(parsing->parameter->name, sizeof(parsing->parameter->name), "%s",
		 attribute(attributes, "name"));
	parsing->parameter->required = strcmp(required, "1") == 0 || strcmp(required, "true") == 0;
}

static void add_action(struct parsing *parsing, const XML_Char **attributes)
{
	struct ocf_metadata *metadata = parsing->metadata;
	const char *name = attribute(attributes, "name");
	uint32_t timeout_ms = milliseconds(attribute(attributes, "timeout"));

	if (strcmp(name, "start") == 0)
		raise_to(&metadata->start_ms, timeout_ms);
	else if (strcmp(name, "stop") == 0)
		raise_to(&metadata->stop_ms, timeout_ms);
	else if (strcmp(name, "monitor") == 0 &&
		 strtoul(attribute(attributes, "depth"), NULL, 10) <= parsing->depth)
		raise_to(&metadata->monitor_ms, timeout_ms);
	else if (strcmp(name, "promote") == 0)
		metadata->promotes = true;
	else if (strcmp(name, "validate-all") == 0)
		metadata->validates = true;
}

static void begin(void *data, const XML_Char *name, const XML_Char **attributes)
{
	struct parsing *parsing = data;

	if (strcmp(name, "parameter") == 0) {
		begin_parameter(parsing, attributes);
	} else if (strcmp(name, "content") == 0 && parsing->parameter) {
		snprintf(parsing->parameter->type, sizeof(parsing->parameter->type), "%s",
			 attribute(attributes, "type"));
		if (attribute(attributes, "default")[0])
			parsing->parameter->required = false;
	} else if (strcmp(name, "action") == 0) {
		add_action(parsing, attributes);
	}
}

static void end(void *data, const XML_Char *name)
{
	if (strcmp(name, "parameter") == 0)
		((struct parsing *)data)->parameter = NULL;
}

bool ocf_metadata_read(struct ocf_metadata *metadata, const char *xml, uint32_t depth, char *why,
		       size_t size)
{
	struct parsing parsing = {.metadata = metadata, .depth = depth};
	const char *text = strchr(xml, '<'); /* the parser rejects leading text */
	XML_Parser parser = XML_ParserCreate(NULL);
	bool good;

	memset(metadata, 0, sizeof(*metadata));
	if (!text || !parser) {
		snprintf(why, size, "no XML in the output");
		XML_ParserFree(parser);
		return false;
	}
	XML_SetUserData(parser, &parsing);
	XML_SetElementHandler(parser, begin, end);
	good = XML_Parse(parser, text, (int)strlen(text), 1) == XML_STATUS_OK;
	if (!good)
		snprintf(why, size, "line %llu: %s", line_number(parser),
			 XML_ErrorString(XML_GetErrorCode(parser)));
	XML_ParserFree(parser);
	return good;
}
