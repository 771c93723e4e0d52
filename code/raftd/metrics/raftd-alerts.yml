# Prometheus alerting rules for raftd. List this file under `rule_files` in prometheus.yml.
# Scrape each cluster as one job, with "raftd" or "etcd" in the job's name.
groups:
  - name: raftd
    rules:
      - alert: RaftdMemberDown
        expr: up{job=~".*(raftd|etcd).*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not respond to Prometheus."
          description: Restart the member, or replace it if its data is lost.

      - alert: RaftdNoLeader
        expr: etcd_server_has_leader == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader."
          description: >-
            The member cannot serve writes or linearizable reads. Check that a majority of the
            voting members is running, and that they can reach each other's peer URLs.

      - alert: RaftdFrequentElections
        expr: increase(etcd_server_leader_changes_seen_total[15m]) > 4
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} saw more than 4 leader changes in 15 minutes."
          description: >-
            Check disk latency, peer latency and CPU load, or raise --election-timeout.

      - alert: RaftdPeerUnreachable
        expr: etcd_network_active_peers == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach member {{ $labels.Remote }}."
          description: Look for "cannot reach" in the log, which gives the reason.

      - alert: RaftdQuotaAlmostFull
        expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its quota."
          description: >-
            Compact the history, delete keys, or raise --quota-backend-bytes. Set
            --auto-compaction-retention to compact automatically.

      - alert: RaftdQuotaFull
        expr: max by (job) (raftd_alarm_active{alarm="NOSPACE"}) == 1
        labels: {severity: critical}
        annotations:
          summary: "Cluster {{ $labels.job }} has reached its quota and rejects writes."
          description: >-
            Delete keys and compact, or raise --quota-backend-bytes. Then run
            "etcdctl alarm disarm".

      - alert: RaftdCorruption
        expr: max by (job) (raftd_alarm_active{alarm="CORRUPT"}) == 1
        labels: {severity: critical}
        annotations:
          summary: "The members of cluster {{ $labels.job }} have different data."
          description: >-
            Find the member that differs with "etcdctl endpoint hashkv --cluster" and replace it.
            Then run "etcdctl alarm disarm".

      - alert: RaftdTlsReloadFailed
        expr: raftd_tls_reload_failed == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has invalid {{ $labels.port }} TLS files."
          description: >-
            A file cannot be reloaded, or a certificate has expired. Look for "TLS files" in the
            log, and replace the file that it names before the next restart.

      - alert: RaftdSlowDisk
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[2m])) > 0.25
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "1% of the syncs on {{ $labels.instance }} exceed {{ $value | humanize }}s."
          description: >-
            Every write waits for a majority of the members to sync. Move the data directory to a
            faster or less busy disk.

      - alert: RaftdSlowPeer
        expr: >-
          histogram_quantile(0.9, rate(etcd_network_peer_round_trip_time_seconds_bucket[2m])) > 0.2
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Round trips from {{ $labels.instance }} to member {{ $labels.To }} are slow."
          description: Check the network between the two members, and their CPU load.

      # Lock and Campaign wait for other clients, and Authenticate is slow on purpose.
      - alert: RaftdSlowRequests
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (rate(
            grpc_server_handling_seconds_bucket{grpc_service=~"etcdserverpb.(KV|Lease)"}[2m]))) > 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "1% of the requests to {{ $labels.instance }} exceed {{ $value | humanize }}s."
          description: Check disk latency, peer latency and CPU load, and look for large reads.

      - alert: RaftdFailingRequests
        expr: >-
          sum by (job, instance) (rate(grpc_server_handled_total{grpc_service=~"etcdserverpb.*",
            grpc_code=~"Unavailable|DeadlineExceeded|ResourceExhausted|Internal|DataLoss"}[2m]))
          / sum by (job, instance) (rate(
            grpc_server_handled_total{grpc_service=~"etcdserverpb.*"}[2m])) > 0.05
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} fails {{ $value | humanizePercentage }} of its requests."
          description: >-
            Check for overload, alarms and a missing leader. With --log-level debug, the member
            logs each failed request.
