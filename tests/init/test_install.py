# SPDX-License-Identifier: GPL-2.0-or-later
"""What `cmake --install` leaves on a machine, and that it can be taken away again."""

import os
import pathlib
import re
import subprocess

import pytest

BUILD = pathlib.Path(os.environ.get("ZCSMGR_BUILD",
                                    pathlib.Path(__file__).parents[2] / "build")).resolve()
SOURCE = pathlib.Path(__file__).resolve().parents[2]


@pytest.fixture
def root(tmp_path):
    """A machine's root directory, where it was installed from this build."""
    subprocess.run(["cmake", "--install", BUILD], env=dict(os.environ, DESTDIR=str(tmp_path)),
                   check=True, capture_output=True)
    return tmp_path


def in_root(root, path):
    return root / str(path).lstrip("/")


def test_each_file_is_where_its_reader_looks(root):
    """systemd looks below /usr/local, too; SysV init and the daemon do not."""
    assert in_root(root, "/etc/zcsmgr").stat().st_mode & 0o777 == 0o755
    assert not any(in_root(root, "/etc/zcsmgr").iterdir()), "a configuration was installed"
    assert os.access(in_root(root, "/etc/init.d/zcsmgr"), os.X_OK)
    units = [path.relative_to(root) for path in root.rglob("zcsmgr.service")]
    assert units == [pathlib.Path("usr/local/lib/systemd/system/zcsmgr.service")]
    assert not in_root(root, "/usr/local/etc").exists()


def build_for(prefix, folder):
    """A build for that prefix: configured anew, with the programs of this build."""
    folder.mkdir()
    for part in "bin", "packaging":
        (folder / part).symlink_to(BUILD / part)
    subprocess.run(["cmake", "-S", SOURCE, "-B", folder, f"-DCMAKE_INSTALL_PREFIX={prefix}",
                    "-DZCSMGR_SYSV=OFF"], check=True, capture_output=True)
    return folder


@pytest.mark.parametrize("prefix", ["/usr", "/opt/zcsmgr/"])
def test_systemd_finds_the_unit_whatever_the_prefix(tmp_path, prefix):
    """Otherwise it would make one of the script for SysV init, which starts and stops as it likes."""
    root = tmp_path / "root"
    subprocess.run(["cmake", "--install", build_for(prefix, tmp_path / "build")],
                   env=dict(os.environ, DESTDIR=str(root)), check=True, capture_output=True)
    unit = next(root.rglob("zcsmgr.service"))
    assert f"ExecStart={prefix.rstrip('/')}/sbin/zcsmgrd\n" in unit.read_text()
    for name in "zcsmgr", "zcsmgr-watchdog@softdog":
        subprocess.run(["systemctl", f"--root={root}", "enable", name], check=True)
    wanted = root / "etc/systemd/system/multi-user.target.wants/zcsmgr.service"
    assert in_root(root, os.readlink(wanted)) == unit
    settings = next(root.rglob("tmpfiles.d/zcsmgr.conf"))
    assert settings.relative_to(root).parts[:-2] in (("etc",), ("usr", "lib"), ("usr", "local", "lib"))


def test_nothing_is_installed_below_a_prefix_that_it_was_not_built_for(tmp_path):
    """The unit would start programs that are not there, and some files have one place on a host."""
    result = subprocess.run(["cmake", "--install", BUILD, "--prefix", tmp_path / "elsewhere"],
                            env=dict(os.environ, DESTDIR=str(tmp_path)), capture_output=True, text=True)
    assert result.returncode != 0
    assert f"-DCMAKE_INSTALL_PREFIX=\"{tmp_path}/elsewhere\"" in result.stderr
    assert not list(tmp_path.iterdir())


def test_what_the_service_managers_run_is_there(root):
    unit = in_root(root, "/usr/local/lib/systemd/system/zcsmgr.service").read_text()
    script = in_root(root, "/etc/init.d/zcsmgr").read_text()
    programs = re.findall(r"^Exec\w+=(\S+)", unit, re.M) + re.findall(r":-(/usr\S+)}", script)
    assert len(programs) >= 5
    for program in programs:
        assert os.access(in_root(root, program), os.X_OK), program


def test_the_unit_leaves_the_suite_its_threads(root):
    """They count there: the services live in its cgroup."""
    unit = in_root(root, "/usr/local/lib/systemd/system/zcsmgr.service").read_text().splitlines()
    assert "TasksMax=infinity" in unit


def test_who_has_no_configuration_is_told_of_an_example_that_is_there(root):
    check = in_root(root, "/usr/local/libexec/zcsmgr/zcsmgr-check")
    result = subprocess.run([check, "text", root / "none.conf", root / "none.sock"],
                            capture_output=True, text=True)
    example = re.search(r"example (\S+\.conf)", result.stdout + result.stderr)
    assert example, result
    assert in_root(root, example[1]).read_text().startswith("# /etc/zcsmgr/zcsmgr.conf")


def test_the_help_names_a_page_that_is_there(root):
    command = in_root(root, "/usr/local/sbin/zcsmgr")
    result = subprocess.run([command, "simulate", "--help"], capture_output=True, text=True)
    page = re.search(r"(/\S+)/scenarios.md", result.stdout)
    assert page and in_root(root, page[0]).is_file(), result


def test_the_manual_is_installed_with_working_links(root: pathlib.Path) -> None:
    folder = in_root(root, "/usr/local/share/doc/zcsmgr")
    assert "](setup.md" in (folder / "README.md").read_text()
    for page in folder.glob("*.md"):
        text = page.read_text()
        for target in re.findall(r"\]\(((?:docs/|dev/|\.\./)*(?:[a-z-]+|README|SECURITY)\.md)", text):
            assert (folder / target).is_file(), f"{page.name} links to {target}"


def test_the_pages_that_release_0_5_0_names_are_installed(root):
    folder = in_root(root, "/usr/local/share/doc/zcsmgr")
    for name in ("adopt ansible backup changes drbd examples fencing from-pacemaker json manual-setup "
                 "operating requirements restore rollback scenarios setup two-sites upgrading "
                 "virtual-machines zimbra").split():
        assert (folder / f"{name}.md").is_file()
    assert "(backup.md#restoring-a-lost-pair)" in (folder / "restore.md").read_text()


def test_it_can_be_taken_away_and_leaves_the_configuration(root):
    in_root(root, "/etc/zcsmgr/zcsmgr.conf").write_text("mine")
    for line in (BUILD / "install_manifest.txt").read_text().splitlines():
        in_root(root, line).unlink()
    assert [path for path in root.rglob("*") if not path.is_dir()] == \
        [in_root(root, "/etc/zcsmgr/zcsmgr.conf")]
