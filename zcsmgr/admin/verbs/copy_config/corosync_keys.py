# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the mistakes in corosync.conf that Corosync ignores. It stores any key, and keeps a comment as part
of the value.

The keys are those of corosync.conf(5), votequorum(5) and corosync-qdevice(8), up to Corosync 3.1.10."""
import difflib
import re

LOGGER = "to_stderr to_logfile to_syslog logfile logfile_priority syslog_facility syslog_priority debug"
SECTIONS = {
    "totem": "version nodeid clear_node_high_bit crypto_model crypto_hash crypto_cipher secauth keyfile key "
             "link_mode netmtu transport cluster_name config_version ip_version ip_dscp token token_warning "
             "token_coefficient token_retransmit knet_compression_model knet_compression_threshold "
             "knet_compression_level hold token_retransmits_before_loss_const join send_join consensus merge "
             "downcheck fail_recv_const seqno_unchanged_const heartbeat_failures_allowed max_network_delay "
             "window_size max_messages miss_count_const knet_pmtud_interval knet_mtu block_unlisted_ips "
             "cancel_token_hold_on_retransmit",
    "totem.interface": "knet_link_priority knet_ping_interval knet_ping_timeout knet_ping_precision "
                       "knet_pong_count knet_transport bindnetaddr broadcast mcastaddr mcastport ttl",
    "logging": f"timestamp fileline function_name blackbox {LOGGER}",
    "logging.logger_subsys": f"subsys {LOGGER}",
    "nodelist.node": "name nodeid quorum_votes " + " ".join(f"ring{link}_addr" for link in range(8)),
    "quorum": "provider votes expected_votes two_node wait_for_all last_man_standing "
              "last_man_standing_window auto_tie_breaker auto_tie_breaker_node allow_downscale "
              "expected_votes_tracking",
    "quorum.device": "model votes timeout sync_timeout",
    "quorum.device.net": "tls host port algorithm tie_breaker connect_timeout force_ip_version "
                         "keep_active_partition_tie_breaker",
    "quorum.device.heuristics": "mode timeout sync_timeout interval exec_NAME",
    "system": "qb_ipc_type sched_rr priority move_to_root_cgroup allow_knet_handle_fallback state_dir",
    "resources": "watchdog_device watchdog_timeout",
    "nozzle": "name ipaddr ipprefix macaddr"}
KEYS = [f"{section}.{key}" for section, keys in SECTIONS.items() for key in keys.split()]
# corosync-qdevice has no test of its settings, and exits on any other value.
CHOICES = {"quorum.device.net.tls": ("on", "off", "required"),
           "quorum.device.heuristics.mode": ("on", "off", "sync")}
SYNONYMS = {"yes": "on", "1": "on", "no": "off", "0": "off"}


def find_mistake(key: str, value: str) -> str:
    """key: as corosync-cmapctl shows it. Returns an empty string if nothing is wrong."""
    general = re.sub(r"\.\d+\.", ".", re.sub(r"\.exec_[^.]+$", ".exec_NAME", key))
    if general not in KEYS:
        nearest, = difflib.get_close_matches(general, KEYS, 1, 0)
        return f"Corosync would ignore the unknown key {general}. Did you mean {nearest}?"
    if "#" in value and key != "totem.key":
        return f"Corosync would take the comment as part of {key}. Move it to a line of its own"
    if key in CHOICES and SYNONYMS.get(value.lower(), value.lower()) not in CHOICES[key]:
        return f"{key} must be one of {', '.join(CHOICES[key])}"
    return ""
