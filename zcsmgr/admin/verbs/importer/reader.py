# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads Pacemaker's configuration from the CIB. Whatever is not read gets a to-do (tree.py)."""
import re
from typing import Dict, List, Optional

from verbs.importer.constraints import Constraints
from verbs.importer.kinds import REMOTE_NODE
from verbs.importer.notes import todo
from verbs.importer.pacemaker import ALL_NODES, Agent, Level, Node, Operation, Pacemaker, Resource, Settings
from verbs.importer.rules import Rules
from verbs.importer.source import EXPORT_HINT, Refusal
from verbs.importer.tree import Element
from verbs.importer.values import role_of, score_of

MEMBERS = {"resources": ("primitive", "group", "clone", "master", "bundle"), "group": ("primitive",),
           "clone": ("primitive", "group"), "master": ("primitive", "group"), "bundle": ("primitive",)}
OPERATION_ATTRIBUTES = ("interval timeout role start-delay interval-origin enabled record-pending on-fail "
                        "requires").split()
UNSUPPORTED = {
    "acls": "ACLs are not imported. Add your users to the group zcsadm (full control) or zcsview (read-only)",
    "alerts": "alert agents are not imported. zcsmgr also runs alert commands, but with a different "
              "interface: see 'alerts' in `man zcsmgr.conf`",
}
# Pacemaker 3 has renamed these properties from stonith-NAME to fencing-NAME.
RENAMED = ("action", "enabled", "max-attempts", "timeout", "watchdog-timeout")
SECRET, PLACEHOLDER = "lrm://", "change-me"


class Reader:
    def __init__(self, configuration: Element) -> None:
        self.pacemaker = Pacemaker()
        self.rules = Rules(configuration, self.pacemaker.nodes)
        self.aliases: Dict[str, List[str]] = {}  # the resources of each tag and template

    # ---- settings ------------------------------------------------------------------------------

    def read_settings(self, settings: Settings, parent: Element, kind: str, about: str) -> None:
        """Reads all sets of that kind. The bootstrap options take precedence, then the higher score."""
        sets = [self.rules.resolve(one) for one in parent.children(kind)]
        sets.sort(key=lambda one: (one.id != "cib-bootstrap-options", -(one.read("score", score_of, 0) or 0)))
        for one in sets:
            rules = [self.rules.resolve(rule) for rule in one.children("rule")]
            nodes = self.rules.evaluate(rules[0], {}) if rules else ALL_NODES
            if nodes is None or len(rules) > 1:
                todo(about, "settings under a rule on dates, resource types or transient node attributes are "
                     "not imported. Review the rules, and set the values that you need by hand")
                one.dismiss()
                continue
            for pair in one.children("nvpair"):
                target = self.rules.resolve(pair)
                name, value = pair.get("name", target.get("name")), target.get("value")
                if value == SECRET:
                    value = PLACEHOLDER
                    todo(about, f"the value of '{name}' is kept by cibsecret, in /var/lib/pacemaker/lrm/"
                         f"secrets. Replace the placeholder \"{PLACEHOLDER}\" with it")
                if target.has("value") and value.lower() != "#default":
                    settings.add(name, value, nodes)

    def read_defaults(self, configuration: Element, schema: str) -> None:
        pacemaker, properties = self.pacemaker, self.pacemaker.properties
        for tag, settings, kind in (("crm_config", properties, "cluster_property_set"),
                                    ("rsc_defaults", pacemaker.resource_defaults, "meta_attributes"),
                                    ("op_defaults", pacemaker.operation_defaults, "meta_attributes")):
            for section in configuration.children(tag):
                self.read_settings(settings, section, kind, tag)
        for name in RENAMED:
            properties.rename(f"stonith-{name}", properties, f"fencing-{name}")
        properties.rename("fence-reaction", properties, "fencing-reaction")
        # Pacemaker 1 has defaults among the properties. Later versions convert them from an old schema.
        if re.match(r"pacemaker-[012]\.", schema):
            for old, settings, new in (
                    ("default-resource-stickiness", pacemaker.resource_defaults, "resource-stickiness"),
                    ("is-managed-default", pacemaker.resource_defaults, "is-managed"),
                    ("default-action-timeout", pacemaker.operation_defaults, "timeout")):
                properties.rename(old, settings, new)

    def dismiss_utilization(self, element: Element) -> None:
        """It has an effect only with the property placement-strategy, which gets a to-do."""
        for one in element.children("utilization"):
            one.dismiss()

    # ---- nodes ---------------------------------------------------------------------------------

    def read_node(self, element: Element) -> None:
        name = element.get("uname", element.id)
        if element.choice("type", "member", "normal", "remote") == "remote":
            todo(name, REMOTE_NODE)
            element.dismiss()
        elif len(self.pacemaker.nodes) == len(ALL_NODES):
            raise Refusal(f"the CIB has more than {len(ALL_NODES)} nodes, too many for a zcsmgr cluster")
        elif any(node.name == name for node in self.pacemaker.nodes):
            todo(name, "the CIB has the node twice, and only the first is imported. Check its attributes")
            element.dismiss()
        else:
            self.pacemaker.nodes.append(Node(name, Settings()))
            self.read_settings(self.pacemaker.nodes[-1].attributes, element, "instance_attributes", name)
            self.dismiss_utilization(element)

    def read_level(self, element: Element) -> None:
        name = element.id or element.tag
        attribute, value = element.get("target-attribute"), element.get("target-value")
        nodes = frozenset(index for index, node in enumerate(self.pacemaker.nodes)
                          if element.get("target").lower() == node.name.lower()
                          or node.attributes.take_for(attribute, index) == value)
        devices = element.get("devices").replace(",", " ").split()
        number = element.read("index", score_of, 1)
        if nodes and devices and number is not None:
            self.pacemaker.levels.append(Level(name, number, nodes, devices))
        else:
            todo(name, "the fencing level targets an unknown node or a pattern. Set 'level' in the 'fencing' "
                 "entries by hand")
            element.dismiss()

    # ---- resources -----------------------------------------------------------------------------

    def read_resources(self, parent: Element, group: Optional[Resource] = None) -> None:
        for element in parent.children(*MEMBERS.get(parent.tag, ())):
            sources, agent = [element], Agent("", "", "")
            if element.tag == "primitive":
                template = self.rules.named.get(("template", element.get("template")))
                if template:
                    sources.append(template)
                    self.aliases.setdefault(template.id, []).append(element.id)
                elif element.has("template"):
                    todo(element.id, "the resource template is missing, so the resource agent is unknown")
                agent = Agent(*(sources[-1].get(key) for key in ("class", "provider", "type")))
            resource = Resource(element.tag, element.id, agent, group)
            self.pacemaker.resources.append(resource)
            for source in sources:
                self.read_resource(resource, source)
            self.read_resources(element, resource)
            if element.tag == "bundle":
                todo(resource.name, "bundles are not supported. Run the container from a systemd unit "
                     "(`podman generate systemd`), and add { type = \"systemd\"; unit = \"...\"; } to a "
                     "stack")
                element.dismiss()

    def read_resource(self, resource: Resource, element: Element) -> None:
        """Reads the resource's own element or its template. Values read earlier take precedence."""
        def key(operation: Operation) -> object:
            return operation.name, role_of(operation.settings.peek("role") or "started")

        self.read_settings(resource.parameters, element, "instance_attributes", resource.name)
        self.read_settings(resource.meta, element, "meta_attributes", resource.name)
        self.dismiss_utilization(element)
        known = set(map(key, resource.operations))
        for group in element.children("operations"):
            for one in self.rules.resolve(group).children("op"):
                operation = self.read_operation(self.rules.resolve(one), resource.name)
                if key(operation) not in known:
                    resource.operations.append(operation)

    def read_operation(self, element: Element, about: str) -> Operation:
        settings = Settings()
        for name in filter(element.has, OPERATION_ATTRIBUTES):
            settings.add(name, element.get(name))
        for kind in "meta_attributes", "instance_attributes":
            self.read_settings(settings, element, kind, about)
        return Operation(element.get("name"), settings)

    def read(self, configuration: Element, schema: str) -> None:
        def within(section: str, tag: str) -> List[Element]:
            return [element for one in configuration.children(section) for element in one.children(tag)]

        for node in within("nodes", "node"):  # first, since rules are evaluated for each node
            self.read_node(node)
        self.read_defaults(configuration, schema)
        for section in configuration.children("resources"):
            self.read_resources(section)
        for template in within("resources", "template"):
            if not self.aliases.setdefault(template.id, []):
                template.dismiss()
        for tag in within("tags", "tag"):
            self.aliases[tag.id] = [one.id for one in tag.children("obj_ref")]
        for section in configuration.children("constraints"):
            Constraints(self.pacemaker, self.rules, self.aliases).read(section)
        for level in within("fencing-topology", "fencing-level"):
            self.read_level(level)
        for section in configuration.children(*UNSUPPORTED):
            if len(list(section.walk())) > 1:
                todo(section.tag, UNSUPPORTED[section.tag])
            section.dismiss()


def read_configuration(root: Element) -> Pacemaker:
    """The attributes of <cib> are versions and time stamps, and <status> is not configuration."""
    if root.tag == "cluster":
        raise Refusal("the file is a cluster.conf of CMAN, not a CIB. If Pacemaker runs the resources, "
                      "export the CIB with `cibadmin --query > FILE`. The services of rgmanager cannot be "
                      "imported: write zcsmgr.conf by hand (`man zcsmgr.conf`)")
    found = [root] if root.tag == "configuration" else root.children("configuration")
    if root.tag not in ("cib", "configuration") or len(found) != 1:
        raise Refusal(f"the XML is not a complete CIB (<cib> with <configuration>). {EXPORT_HINT}")
    reader = Reader(found[0])
    reader.read(found[0], root.get("validate-with"))
    found[0].note_unread()
    return reader.pacemaker
