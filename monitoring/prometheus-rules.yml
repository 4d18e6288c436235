# SPDX-License-Identifier: GPL-2.0-or-later
# Alerting rules for zcsmgr. List this file under `rule_files` in prometheus.yml.
#
# Each rule combines the views of all nodes. If Prometheus monitors several clusters, give each a
# `cluster` label in its static_configs, or the rules treat them as one.
#
# Instead of ha_cluster_exporter's metrics, use zcsmgr_node_online and zcsmgr_node_standby for the
# nodes, zcsmgr_resource_up and zcsmgr_resource_failed for resources, zcsmgr_service_failures for
# the fail count (it returns to 0 after restart.window), zcsmgr_service_takeover_ready for
# stonith_enabled, and zcsmgr_copy_current for DRBD.
groups:
  - name: zcsmgr
    rules:
      # Users are affected, or may be.
      - alert: ZcsmgrNotServed
        expr: >
          max by (cluster, service) (zcsmgr_service_served + zcsmgr_service_in_doubt) == 0
          unless on (cluster, service) zcsmgr_service_stopped == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.service }} is DOWN or UNKNOWN: no node reports it as available"
          description: "Run `zcsmgr why {{ $labels.service }}` to see what blocks the service."
      - alert: ZcsmgrNobodyAnswers
        expr: max by (cluster) (zcsmgr_up or up{job="zcsmgr"} == 0) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "zcsmgr is not responding on any node: the state of the services is UNKNOWN"
          description: "Check the nodes' power and network, then run `systemctl status zcsmgr`."
      - alert: ZcsmgrSplitBrain
        expr: max by (cluster, service) (zcsmgr_copy_split_brain) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.service }} is in split brain: each replica has writes that the other lacks"
          description: "See `zcsmgr recover-split-brain --help` for how to inspect the replicas and keep one."
      # The service is running, but is degraded, or would not survive the next failure.
      - alert: ZcsmgrInDoubt
        expr: max by (cluster, service) (zcsmgr_service_in_doubt) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }} is DEGRADED"
          description: "The service is running, but has a problem. Run `zcsmgr status` for details."
      - alert: ZcsmgrNobodyWouldTakeOver
        expr: >
          min by (cluster, service) (zcsmgr_service_takeover_ready) == 0
          and on (cluster, service) zcsmgr_service_served + zcsmgr_service_in_doubt == 1
          unless on (cluster) zcsmgr_manual == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }} cannot fail over"
          description: "No standby would take over if the active node failed. Run `zcsmgr status` for the reason."
      - alert: ZcsmgrNodeLost
        expr: min by (cluster, node) (zcsmgr_node_member) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} is unreachable from the other nodes"
          description: "Check the node's power and network, then run `systemctl status corosync`."
      - alert: ZcsmgrLinkDown
        expr: min by (cluster, link) (zcsmgr_corosync_link_up) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Corosync link {{ $labels.link }} is down"
          description: "The nodes are still in contact by another link. Run `zcsmgr status` for the address."
      - alert: ZcsmgrDaemonDown
        expr: zcsmgr_up == 0 or up{job="zcsmgr"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "zcsmgr is not responding on {{ $labels.instance }}"
          description: "Run `systemctl status zcsmgr zcsmgr-web` on that node."
      - alert: ZcsmgrCopyNotCurrent
        expr: min by (cluster, service, node) (zcsmgr_copy_current) == 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }}: the replica on {{ $labels.node }} is not up to date"
          description: "Run `zcsmgr status {{ $labels.service }}` to see whether a resync is running."
      - alert: ZcsmgrReplicasDiffer
        expr: max by (cluster, service) (zcsmgr_verify_differing_bytes) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }}: online verification has found that the replicas differ"
          description: "See `zcsmgr verify --help` for the repair."
      - alert: ZcsmgrVerificationOverdue
        expr: time() - max by (cluster, service) (zcsmgr_verify_timestamp_seconds) > 45 * 86400
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }}: the replicas were last verified more than 45 days ago"
          description: "Run `journalctl -u zcsmgr-verify` on the active node, then `zcsmgr verify`."
      - alert: ZcsmgrBackupFailed
        expr: max by (cluster, service) (zcsmgr_backup_failed + zcsmgr_backup_overdue) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }}: the backup has failed, or is overdue"
          description: "Run `zcsmgr status` for details."
      - alert: ZcsmgrRehearsalFailed
        expr: max by (cluster, service) (zcsmgr_rehearsal_failed + zcsmgr_rehearsal_overdue) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }}: the rehearsal has failed, or is overdue"
          description: "Run `zcsmgr status` for details."
