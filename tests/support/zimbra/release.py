# SPDX-License-Identifier: GPL-2.0-or-later
"""Builds stand-ins for Zimbra's releases and its repository of patches, as deb or rpm.

The packages have the names and dependencies of Zimbra's, and their scripts ignore errors as Zimbra's do.
Each patch or release has the next number, which is the version of its packages, and is in the names of its
jars. While /run/lab/POINT-hang exists, a script waits at that point, and creates /run/lab/POINT-hangs.
The points are purge and unpack, both in the installer; postinst, in zimbra-patch; and configrewrite, in
zimbra-postfix. While /run/lab/postinst-fails exists, the script of zimbra-patch fails.

As in Zimbra's published scripts, a fix is copied from lib/patches with the time of its build, also over a
file of another package, and zmfixperms changes the owner of all programs."""

import dataclasses
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
from typing import Mapping, Optional, Sequence, Union

from support.paths import TESTS
from support.zimbra import description

INSTALLER = TESTS / "zimbra" / "installer"
HOME = "/opt/zimbra"
MAIN_CF = f"{HOME}/common/conf/main.cf"
Path = Union[str, pathlib.Path]
Files = Mapping[str, Union[str, pathlib.Path]]  # by absolute name: the text, or a file or tree to copy

ADD_ZIMBRA = f"""
getent group zimbra >/dev/null || groupadd -r zimbra
getent passwd zimbra >/dev/null || useradd -r -g zimbra -d {HOME} -s /bin/bash zimbra
"""
ADD_POSTFIX = f"""
for group in postfix postdrop; do getent group $group >/dev/null || groupadd -r $group; done
getent passwd postfix >/dev/null || useradd -r -g postfix -d {HOME}/postfix postfix
usermod -a -G {",".join(description.ZIMBRA_GROUPS)} zimbra
"""
CORE_POSTINST = f"""
cp {HOME}/conf/zmlogrotate /etc/logrotate.d/zimbra
cp {HOME}/libexec/zimbra /etc/init.d/zimbra
update-rc.d -f zimbra remove
update-rc.d zimbra defaults
chown zimbra:zimbra {HOME}/conf {HOME}/conf/localconfig.xml
"""
PATCH_POSTINST = f"""
[ ! -e /run/lab/postinst-fails ] || exit 1
cp -af {HOME}/lib/patches/patch-level {HOME}/lib/patch-level
chown -R root:root {HOME}/lib
[ ! -e /run/lab/postinst-needs-zimbra ] || su - zimbra -c '{HOME}/bin/zmcontrol status'
"""


def hang_at(point: str) -> str:
    return f"while [ -e /run/lab/{point}-hang ]; do touch /run/lab/{point}-hangs; sleep 0.1; done\n"


@dataclasses.dataclass
class Package:
    name: str
    version: str
    files: Files = dataclasses.field(default_factory=dict)
    depends: Sequence[str] = ()  # NAME, or "NAME (>= VERSION)"
    scripts: Mapping[str, str] = dataclasses.field(default_factory=dict)  # by dpkg's names


def postfix(version: str) -> Package:
    """main.cf is no configuration file to dpkg or rpm. The script waits where zmconfigd would repair it."""
    return Package("zimbra-postfix", version, {MAIN_CF: f"# the defaults of Postfix {version}\n"},
                   ["zimbra-base"], {"postinst": hang_at("configrewrite")})


def _run(*argv: Path, cwd: Optional[Path] = None) -> str:
    result = subprocess.run(argv, cwd=cwd, capture_output=True, text=True, timeout=600)
    assert result.returncode == 0, f"{argv}: {result.stderr}"
    return result.stdout


def _lay_out(root: Path, files: Files) -> None:
    os.makedirs(root, exist_ok=True)
    for name, content in files.items():
        path = pathlib.Path(f"{root}{name}")
        path.parent.mkdir(parents=True, exist_ok=True)
        if isinstance(content, pathlib.Path):
            _run("cp", "-aT", content, path)
        else:
            path.write_text(content)
            path.chmod(0o755 if content.startswith("#!") else 0o440 if "/sudoers.d/" in name else 0o644)


def _build_debs(directory: Path, packages: Sequence[Package], work: str) -> None:
    for one in packages:
        control = (f"Package: {one.name}\nVersion: {one.version}\nArchitecture: all\n"
                   f"Depends: {', '.join(one.depends)}\nMaintainer: Nobody <nobody@example.com>\n"
                   "Description: a dummy\n")
        scripts = {f"/DEBIAN/{name}": f"#!/bin/sh\n{text}" for name, text in one.scripts.items()}
        _lay_out(f"{work}/{one.name}", {**one.files, "/DEBIAN/control": control, **scripts})
        _run("dpkg-deb", "-Zgzip", "-z1", "--build", f"{work}/{one.name}", directory)


def _build_rpms(directory: Path, packages: Sequence[Package], work: str) -> None:
    """As subpackages, since each run of rpmbuild is slow. As with dpkg, a package owns its directories."""
    sections = {"preinst": "pre", "postinst": "post", "prerm": "preun"}
    spec = "Name: all\nVersion: 0\nRelease: 1\nSummary: -\nLicense: none\nBuildArch: noarch\n%description\n"
    for one in packages:
        _lay_out(f"{work}/root", one.files)
        spec += f"%package -n {one.name}\nVersion: {one.version}\nSummary: a dummy\nAutoReqProv: no\n"
        spec += "Provides: /bin/sh\n" * (one.name == "zimbra-base")  # Debian's rpm database is empty.
        spec += "".join(f"Requires: {name.replace('(', '').replace(')', '')}\n" for name in one.depends)
        spec += f"%description -n {one.name}\n"
        spec += "".join(f"%{sections[name]} -n {one.name}\n{text}\n" for name, text in one.scripts.items())
        parents = {f"%dir {parent}" for name in one.files for parent in pathlib.Path(name).parents
                   if str(parent).startswith(f"{HOME}/")}
        spec += "\n".join([f"%files -n {one.name}", *one.files, *parents, ""])
    _lay_out(work, {"/spec": spec})
    _run("rpmbuild", "-bb", "--buildroot", f"{work}/root", "-D", f"_topdir {work}",
         "-D", f"_dbpath {work}/db", "-D", f"_rpmdir {directory}",
         "-D", "_rpmfilename %%{NAME}-%%{VERSION}-1.noarch.rpm", f"{work}/spec")


def _sudo_rule(program: str) -> str:
    return f"%zimbra ALL=NOPASSWD:{HOME}/libexec/{program}\n"


class Publisher:
    """repository: a directory, which the nodes see as seen_as. zmsetup: a script for zmsetup.pl to run.
    core_files: further files of zimbra-core. An upgrade overwrites them, and a purge deletes them.
    roles: the packages that the installer offers. platform: such as DEBIAN12_64, for a build that needs that
    OS release, and the package perl in the release's version. Without it the build runs anywhere."""

    def __init__(self, repository: Path, zmsetup: str, core_files: Optional[Files] = None, kind: str = "deb",
                 seen_as: str = "", roles: Sequence[str] = tuple(description.DEFAULT_PACKAGES),
                 platform: str = "") -> None:
        self.repository, self.kind, self.roles, self.platform = repository, kind, roles, platform
        self.number = 0
        self._url = ("copy:" if kind == "deb" else "file://") + (seen_as or str(repository))
        self._core_files = {**(core_files or {}), f"{HOME}/libexec/configure": zmsetup,
                            f"{HOME}/libexec/zmsetup.pl": (INSTALLER / "zmsetup.pl").read_text()}

    def _build(self, directory: Path, packages: Sequence[Package]) -> None:
        os.makedirs(directory, exist_ok=True)
        with tempfile.TemporaryDirectory() as work:
            (_build_debs if self.kind == "deb" else _build_rpms)(directory, packages, work)

    def publish(self, *packages: Package) -> None:
        """Older versions stay in the repository."""
        self._build(self.repository, packages)
        if self.kind == "deb":
            index = _run("dpkg-scanpackages", "-m", ".", cwd=self.repository)
            _lay_out(self.repository, {"/Packages": index})
        else:
            _run("createrepo_c", "--no-database", self.repository)

    def _never_patched(self) -> list[Package]:
        chain = [name + "s" * (self.kind == "rpm" and name.endswith("-lib"))
                 for name in description.DNSCACHE_DEPENDENCIES]
        return [Package("zimbra-base", "1", scripts={"preinst": ADD_ZIMBRA, "prerm": hang_at("purge")}),
                Package("zimbra-mta-base", "1", {f"{HOME}/common/share/mta": ""}, ["zimbra-base"],
                        {"postinst": ADD_POSTFIX}),
                Package("zimbra-drive", "1", {f"{HOME}/lib/ext/drive/drive.jar": ""}),  # an NG module
                *(Package(name, "1", {f"{HOME}/common/share/{name}": ""}, [needed])
                  for name, needed in zip(chain, [*chain[1:], "zimbra-base"]))]

    def _perl_modules(self) -> list[Package]:
        if not self.platform:
            return []
        release = re.findall(r"\d+", self.platform)[0]
        return [Package("zimbra-perl-net-ssleay", f"1.{release}",
                        {description.FACTS["PERL_MODULE"]: f"{self.platform}\n"},
                        ["zimbra-base", f"perl (= {release})"])]

    def _libraries(self) -> Package:
        """In the release and in the repository. One jar has no successor of a similar name."""
        version = str(self.number)
        names = (f"spring-core-6.0.{version}.jar", f"log{version}j.jar", "unchanged-1.0.jar")
        return Package("zimbra-common-core-libs", version,
                       {f"{HOME}/lib/jars/{name}": name for name in names}, ["zimbra-base"])

    def patch(self, *more: Package) -> str:
        """Publishes the next patch, and returns its number."""
        self.number += 1
        version = str(self.number)
        zimlet, openssl = f"zimbra-zimlet-{version}", f"zimbra-openssl (>= {version})"
        modules = self._perl_modules()
        self.publish(
            *more, *modules, *(self._never_patched() if self.number == 1 else []), self._libraries(),
            Package(zimlet, version, {f"{HOME}/zimlets/{zimlet}": ""}),  # A patch may bring new packages.
            Package("zimbra-openssl", version, {f"{HOME}/common/lib/libssl": version,
                                                f"{HOME}/common/lib/engines-{version}/engine.so": ""},
                    ["zimbra-base"]),
            Package("zimbra-core-components", version, {}, [openssl, *(one.name for one in modules)]),
            Package("zimbra-patch", version, {f"{HOME}/lib/patches/patch-level": version},
                    ["zimbra-core", openssl, f"zimbra-common-core-libs (>= {version})",
                     *(f"zimbra-zimlet-{number + 1}" for number in range(self.number))],
                    {"postinst": hang_at("postinst") + PATCH_POSTINST}))
        return version

    def _core(self, version: str) -> Package:
        job = f"*/10 * * * * {HOME}/libexec/zmqueuelog {self.number}"
        files = {
            "/etc/sudoers.d/01_zimbra": "Defaults:zimbra !requiretty\n",
            "/etc/sudoers.d/02_zimbra-core": _sudo_rule(f"tool{self.number}"),
            f"{HOME}/conf/crontab": f"# ZIMBRASTART\nSHELL=/bin/bash\n{job}\n# ZIMBRAEND\n",
            f"{HOME}/conf/zmlogrotate": "/var/log/zimbra.log {\n    create 0644 USER GROUP\n}\n",
            f"{HOME}/libexec/tool{self.number}": "",
            f"{HOME}/libexec/zimbra": (INSTALLER / "zimbra.init").read_text(),
            f"{HOME}/libexec/zmqueuelog": "#!/bin/sh\necho the job ran\n"}
        return Package("zimbra-core", version, {**files, **self._core_files},
                       ["zimbra-core-components", "zimbra-common-core-libs", "zimbra-common-mbox-conf"],
                       {"preinst": hang_at("unpack"), "postinst": CORE_POSTINST})

    def publish_core(self) -> None:
        """As a community repository does, which has the packages of the releases too."""
        self.publish(self._core(("." if self.kind == "deb" else "_").join(["10.99.0", "GA", "4999"])))

    def _role(self, name: str, version: str) -> Package:
        if name == "zimbra-core":
            return self._core(version)
        files = {"zimbra-store": {f"{HOME}/jetty/webapps/service/version": str(self.number)},
                 "zimbra-dnscache": {description.DNSCACHE_SUDOERS: _sudo_rule("zmunbound")}}
        needs = {"zimbra-mta": ["zimbra-mta-base"], "zimbra-dnscache": description.DNSCACHE_DEPENDENCIES[:1]}
        return Package(name, version, files.get(name, {}), ["zimbra-core", *needs.get(name, [])])

    def release(self, directory: Path, build: int = 0) -> str:
        """Replaces the directory with the unpacked release 10.NUMBER.0, publishes its patch, and returns the
        number. If build is that of the installed release, the installer first purges all packages."""
        number = self.patch()
        parts = [f"10.{number}.0", "GA", str(build or 4000 + self.number)]
        version = ("." if self.kind == "deb" else "_").join(parts)
        if self.platform:
            version += "." + (self.platform.replace("_", ".") if self.kind == "deb" else self.platform)
        roles = [self._role(name, version) for name in self.roles]
        keyless = Package("zimbra-common-mbox-conf", number,
                          {f"{HOME}/conf/localconfig.xml": "<localconfig>\n</localconfig>\n"},
                          ["zimbra-base"])
        shutil.rmtree(directory, ignore_errors=True)
        self._build(f"{directory}/packages", [*roles, keyless, self._libraries()])
        contents = "".join(f"{one.name} {' '.join(name for name in one.depends if name != 'zimbra-core')}\n"
                           for one in roles)
        _lay_out(directory, {"/install.sh": INSTALLER / "install.sh",
                             "/description": TESTS / "zimbra" / "description",
                             "/.contents": contents, "/.version": version, "/.repository": self._url,
                             "/.BUILD_PLATFORM": self.platform})
        return number

    def answers(self, without: Sequence[str] = ()) -> str:
        """The installer's input on a machine without Zimbra."""
        roles = ["n" if name in without else "y" for name in description.DEFAULT_PACKAGES[1:]
                 if name in self.roles]
        return "\n".join(["y", "y", *roles, "y", ""])
