# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes a freshly installed machine equal to the surviving node, and lets it join."""
from typing import Dict, List

from base import conf, tagged_lines
from base.outcome import Refusal
from base.plan import Action, Step
from node import cluster, corosync, daemon, drbd, fencing, network, ports, query, system, systemd
from node.accounts import Accounts
from verbs.replace_node import edits, schedules
from verbs.replace_node.job import Job
from verbs.replace_node.replicas import Replicas
from zimbra import holds, zimbra, zimbra_needs


class Machine:
    def __init__(self, job: Job, replicas: Replicas) -> None:
        self._job, self._replicas = job, replicas
        self._members = corosync.nodes(job.here)
        self._has_qdevice = corosync.has_qdevice(job.here)
        self._has_zimbra = bool(cluster.resources(job.services, "zimbra"))
        self._units = [resource["unit"] for resource in cluster.resources(job.services, "systemd")]
        self._directories = [resource["directory"]
                             for resource in cluster.resources(job.services, "filesystem")]
        # Each VIP on the other nodes, and on the new one, which may be at another site.
        self._vips = {ip: resource["ips"][job.node] for resource in cluster.resources(job.services, "address")
                      for node, ip in resource["ips"].items() if node != job.node}
        self._accounts = Accounts(job.review, job.changes, [job.here, job.new])
        self._fence_edits: List[Action] = []

    def _check_identity(self) -> None:
        job, sections = self._job, self._replicas.sections.values()
        for uname in {section.uname for section in sections} - {job.new.uname}:
            job.review.obstacle("name", job.new,
                                f"it must have the old name: `hostnamectl set-hostname {uname}`")
        wanted = {*self._members[job.node].addresses.values(), *(section.address for section in sections)}
        present = {own.ip for own in network.addresses(job.new)}
        for address in sorted(wanted - present - {""}):
            if network.resolve(job.here, address) not in present:
                job.review.obstacle("network", job.new, f"give it the old node's address {address}")

    def _check_ports(self) -> None:
        """This node has admitted the same addresses before."""
        job, own = self._job, self._members[cluster.status(self._job.here)["node"]].addresses
        present = {one.ip for one in network.addresses(job.new)}
        values = corosync.cmap(job.here, "totem.interface.", "quorum.device.net.")
        wanted = [ports.Port("udp", address, int(values.get(f"totem.interface.{link}.mcastport",
                                                            corosync.FIRST_PORT + link)), own[link])
                  for link, address in self._members[job.node].addresses.items()]
        wanted += [ports.Port("tcp", section.address, section.port,
                              drbd.section(job.here, resource, job.here.uname).address)
                   for resource, section in self._replicas.sections.items()]
        wanted = [port for port in wanted if port.address in present]
        ports.check(job.review, job.here, job.new, wanted)
        server, number = (values.get(f"quorum.device.net.{key}") for key in ("host", "port"))
        if server and not network.reaches(job.new, server, int(number or corosync.QNETD_PORT)):
            job.review.obstacle("firewall", job.new, f"it cannot reach the quorum host {server} at TCP "
                                f"{number or corosync.QNETD_PORT}. Check its routes, and both firewalls")
        for vip in self._vips if wanted else []:
            served = ports.served(job.new, vip, has_other_servers=not zimbra_needs.may_have_mta(job.here))
            ports.note_clients(job.review, job.here, job.new, wanted[0].address, served)

    def _change_fence_device(self) -> None:
        job, path = self._job, self._job.options.password_file
        password = (fencing.read_password(path) if path else
                    fencing.ask_password(job.changes.console, job.node))
        device = job.options.fence.expecting_password() if password else job.options.fence
        text = edits.with_fence_device(job.here.text(cluster.CONFIG), job.node,
                                       device.with_password(password))
        if not text:
            raise Refusal(f"--fence replaces a node's only fence device. Edit {cluster.CONFIG} on this node, "
                          "and repeat the command without --fence")
        fencing.check(job.review, job.here, job.node, device, password)
        shown = conf.write(device.with_password(fencing.HIDDEN).entry(job.node))
        self._fence_edits = [job.changes.rewrite(job.here, cluster.CONFIG, text, shown)]

    def _check_fencing(self) -> None:
        """In both directions, before the node joins."""
        job = self._job
        if job.options.fence:
            with job.review.collecting("fencing", job.here):
                self._change_fence_device()
        for node in sorted({entry["node"] for entry in job.layout["fencing"]}):
            if node != job.node or not job.options.fence:
                query.check_fence_entries(job.review, job.here if node == job.node else job.new,
                                          [entry for entry in job.layout["fencing"] if entry["node"] == node])

    def _check_services(self) -> None:
        job = self._job
        if self._has_zimbra:
            if zimbra_needs.may_have_mta(job.here):
                system.check_smtp_port(job.review, job.new)
            zimbra.check_standby(job.review, job.new)
            zimbra.check_installer(job.review, job.here, job.options.installer or "")
            zimbra_needs.check(job.review, job.new, list(zimbra.packages(job.here)))
            zimbra_needs.check_original(job.review, job.here)
            zimbra_needs.check_dns_cache(job.review, job.here)
        for unit in self._units:
            if not systemd.look(job.new, unit).exists or systemd.is_wanted(job.new, unit):
                job.review.obstacle("programs", job.new, f"{unit} must be installed, stopped and disabled, "
                                    f"as on {job.here.name}")
        if self._units or cluster.resources(job.services, "ocf"):
            job.review.note("The services' own files in /etc and their users' passwords are not copied. Make "
                            f"them equal to those of {job.here.name} yourself.")

    def check(self) -> None:
        job = self._job
        if not job.changes.record.resumed:
            system.check_machine(job.review, job.new, self._has_qdevice)
            system.check_unconfigured(job.review, job.new)
            system.check_alike(job.review, job.here, job.new)
            for directory in self._directories:
                system.check_fstab(job.review, job.new, directory)
            self._check_identity()
            self._check_ports()
            self._check_services()
        daemon.check_never_ran(job.review, job.changes.record, job.new)
        if not job.changes.record.has(daemon.start_mark(job.new)):
            self._check_fencing()
        if self._has_zimbra:
            zimbra.add_accounts(self._accounts)
        self._accounts.add_residents(self._directories)
        schedules.check(job)
        job.review.note(f"The old {job.node} must never start again with its old disks: it has the cluster's "
                        "key.")

    def _host_names(self) -> Dict[str, List[str]]:
        """This node's lines of /etc/hosts for the nodes and the VIPs."""
        ours = {*self._vips, *self._vips.values()}
        ours.update(address for member in self._members.values() for address in member.addresses.values())
        names: Dict[str, List[str]] = {}
        for row in map(tagged_lines.host_fields, self._job.here.text(network.HOSTS).splitlines()):
            if row and row[0] in ours:
                names.setdefault(self._vips.get(row[0], row[0]), []).extend(row[1:])
        return names

    def _prepare(self) -> Step:
        job, changes, new = self._job, self._job.changes, self._job.new
        local = [path for path in self._directories
                 if not any(path.startswith(f"{other}/") for other in self._directories)]
        return Step(f"Prepare {new.name}", [
            *self._accounts.actions, network.edit_hosts(changes, new, self._host_names()),
            *(changes.directory(new, path) for path in local), systemd.disable(changes, new, "drbd"),
            *(daemon.load_watchdog(changes, new, job.options.watchdog or "")
              if job.layout["watchdog"] else [])])

    def _join(self) -> Step:
        job, changes, here, new = self._job, self._job.changes, self._job.here, self._job.new
        member = self._members[job.node]
        has_timer = systemd.look(here, daemon.VERIFY_TIMER).is_enabled
        # DRBD comes up in a later step.
        check = daemon.check(changes.console, new, lambda finding: finding.get("cause") == "drbd-down")
        return Step("Join the cluster", [
            *corosync.start(changes, new, self._has_qdevice),
            *(corosync.await_link(here, member.id, link) for link in member.addresses),
            *([corosync.await_third_vote(new)] if self._has_qdevice else []),
            check._replace(is_done=lambda: changes.record.has(daemon.start_mark(new))),
            *daemon.start(changes, new, is_checked=True), daemon.await_node(here, job.node),
            daemon.command(here, "reload"),
            *([systemd.enable(changes, new, daemon.VERIFY_TIMER)] if has_timer else []),
            daemon.command(here, "online", job.node)])

    def steps(self, copies: List[Action]) -> List[Step]:
        """DRBD connects last, as at a boot. From then on the survivor needs its lease again, and without the
        peer's daemon a pause of Corosync, such as the join, would make it self-fence."""
        job = self._job
        standby = zimbra.Standby(job.review, job.changes, job.here, job.new, job.options.installer or "")
        # A reload fails while a member of Corosync has no daemon. Later edits are reloaded after the join.
        reload = daemon.command(job.here, "reload")._replace(is_done=lambda: len(corosync.nodes(job.new)) > 1)
        packages = [standby.step(), holds.step(job.changes, [job.here, job.new])] if self._has_zimbra else []
        return [self._prepare(), *packages,
                Step("Copy the configuration", [*self._fence_edits, reload, *copies]),
                self._replicas.metadata_step(), self._join(), self._replicas.connect_step(),
                schedules.step(job)]
