# SPDX-License-Identifier: GPL-2.0-or-later
# Alerts on the metrics of zcsmgr: name this file under `rule_files` in prometheus.yml.
#
# A rule looks at what all nodes say. If Prometheus watches several clusters, give each one a label
# `cluster` in its static_configs, or they are taken for one.
groups:
  - name: zcsmgr
    rules:
      # Users are affected, or nobody can tell whether they are.
      - alert: ZcsmgrNotServed
        expr: >
          max by (cluster, service) (zcsmgr_service_served + zcsmgr_service_in_doubt) == 0
          unless on (cluster, service) zcsmgr_service_stopped == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.service }} is not served, as far as any node can see"
          description: "`zcsmgr why {{ $labels.service }}` tells what it waits for."
      - alert: ZcsmgrNobodyAnswers
        expr: max by (cluster) (zcsmgr_up or up{job="zcsmgr"} == 0) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No node tells whether the services run"
          description: "Look whether the nodes have power and network, then `systemctl status zcsmgr`."
      - alert: ZcsmgrSplitBrain
        expr: max by (cluster, service) (zcsmgr_copy_split_brain) == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Both copies of {{ $labels.service }} have writes that the other one lacks"
          description: "`zcsmgr recover-split-brain --help` tells how to look at them, and to keep one."
      # Users are served, but something is wrong, or the next failure would reach them.
      - alert: ZcsmgrInDoubt
        expr: max by (cluster, service) (zcsmgr_service_in_doubt) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.service }} runs, but not all is right with it"
          description: "`zcsmgr status` tells what is wrong."
      - alert: ZcsmgrNobodyWouldTakeOver
        expr: >
          min by (cluster, service) (zcsmgr_service_takeover_ready) == 0
          and on (cluster, service) zcsmgr_service_served + zcsmgr_service_in_doubt == 1
          unless on (cluster) zcsmgr_manual == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "If the active node is lost, nobody takes over {{ $labels.service }}"
          description: "`zcsmgr status` tells the reason."
      - alert: ZcsmgrNodeLost
        expr: min by (cluster, node) (zcsmgr_node_member) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} is out of contact with the other nodes"
          description: "Look whether it has power and network, then `systemctl status corosync`."
      - alert: ZcsmgrDaemonDown
        expr: zcsmgr_up == 0 or up{job="zcsmgr"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "zcsmgr does not answer on {{ $labels.instance }}"
          description: "`systemctl status zcsmgr zcsmgr-web` there tells more."
      - alert: ZcsmgrCopyNotCurrent
        expr: min by (cluster, service, node) (zcsmgr_copy_current) == 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The copy of {{ $labels.service }} on {{ $labels.node }} lacks writes"
          description: "`zcsmgr status {{ $labels.service }}` tells whether it is being renewed."
