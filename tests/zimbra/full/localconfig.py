# SPDX-License-Identifier: GPL-2.0-or-later
"""zmlocalconfig [-q] [-s] [-x] [-m plain|nokey|shell|export] [KEY...] | -e KEY=VALUE... | -u KEY..."""

import getopt
import os
import re
import sys
from xml.etree import ElementTree

PATH = "/opt/zimbra/conf/localconfig.xml"
# Zimbra's defaults. The file has only the keys that the installer or an administrator has set.
DEFAULTS = {
    "zimbra_home": "/opt/zimbra",
    "zimbra_log_directory": "${zimbra_home}/log",
    "zimbra_tmp_directory": "${zimbra_home}/data/tmp",
    "zimbra_db_directory": "${zimbra_home}/db",
    "zimbra_index_directory": "${zimbra_home}/index",
    "zimbra_store_directory": "${zimbra_home}/store",
    "zimbra_mysql_user": "zimbra",
    "zimbra_mysql_password": "zimbra",
    "zimbra_mysql_shutdown_timeout": "60",
    "zimbra_configrewrite_timeout": "120",
    "zimbra_require_interprocess_security": "1",
    "ldap_root_password": "zimbra",
    "ldap_cache_server_maxage": "15",  # minutes; unlike Zimbra, the stand-in also takes a fraction
    "ldap_common_require_tls": "0",
    "ldap_starttls_supported": "0",
    "ldap_db_envflags": "writemap nometasync",
    "ldap_accesslog_envflags": "writemap nometasync",
    "mailboxd_directory": "${zimbra_home}/mailboxd",
    "mysql_data_directory": "${zimbra_db_directory}/data",
    "mysql_errlogfile": "/opt/zimbra/log/mysql_error.log",
    "mysql_mycnf": "/opt/zimbra/conf/my.cnf",
    "mysql_pidfile": "/opt/zimbra/log/mysql.pid",
    "mysql_port": "7306",
    "mysql_root_password": "zimbra",
    "mysql_socket": "/opt/zimbra/data/tmp/mysql/mysql.sock",
    "socket_so_timeout": "30000",
    "zmconfigd_listen_port": "7171",
    "zmconfigd_startup_pause": "60",
}
FORMATS = {"plain": "{} = {}", "nokey": "{1}", "shell": "{}='{}';", "export": "export {}='{}';"}


def read_file() -> dict[str, str]:
    return {key.attrib["name"]: key.findtext("value", "") for key in ElementTree.parse(PATH).iter("key")}


def read(expand: bool = True) -> dict[str, str]:
    values = {**DEFAULTS, **read_file()}

    def expanded(value: str) -> str:
        return re.sub(r"\$\{(\w+)\}", lambda found: expanded(values[found[1]]), value)

    return {key: expanded(value) for key, value in values.items()} if expand else values


def save(values: dict[str, str]) -> None:
    """As in Zimbra, nothing is synced, so a power cut can leave the file empty."""
    if os.geteuid() == 0:
        sys.exit("zmlocalconfig: root must not edit the file; run this as zimbra")
    document = ElementTree.Element("localconfig")
    for key, value in values.items():
        ElementTree.SubElement(ElementTree.SubElement(document, "key", name=key), "value").text = value
    ElementTree.indent(document)
    os.umask(0o027)
    draft = f"{PATH}.{os.getpid()}"
    ElementTree.ElementTree(document).write(draft, "UTF-8", xml_declaration=True)
    os.unlink(PATH)
    os.rename(draft, PATH)


def show(keys: list[str], options: dict[str, str]) -> None:
    form = options.get("-m", "plain")
    is_for_shell = form in ("shell", "export")
    values = read(expand=is_for_shell or "-x" in options)
    for key in keys or sorted(values):
        if key not in values:
            print(f"Warning: null valued key '{key}'", file=sys.stderr)
        elif is_for_shell:
            print(FORMATS[form].format(key, values[key].replace("'", "'\\''")))
        else:
            is_hidden = key.endswith("password") and "-s" not in options
            print(FORMATS[form].format(key, "*" if is_hidden else values[key]))


def main() -> None:
    pairs, words = getopt.gnu_getopt(sys.argv[1:], "efqsuxm:")
    options = dict(pairs)
    if "-e" in options:
        save({**read_file(), **dict(word.split("=", 1) for word in words)})
    elif "-u" in options:
        values = read_file()
        for key in words:
            if values.pop(key, None) is None:
                sys.exit(f"zmlocalconfig: {key} is not set")
        save(values)
    else:
        show(words, options)


if __name__ == "__main__":
    main()
