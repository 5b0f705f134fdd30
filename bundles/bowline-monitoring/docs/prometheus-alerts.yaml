# Example rules for Prometheus. They assume the "bowline" scrape job described in monitoring.md.
groups:
  - name: bowline
    rules:
      - alert: BowlineAgentDown
        expr: up{job="bowline"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Prometheus cannot scrape {{ $labels.instance }}."}
      - alert: BowlineModuleDown
        expr: bowline_module_up == 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "The module {{ $labels.module }} is not running on {{ $labels.instance }}."}
      - alert: BowlineHostUnreachable
        expr: max by (host, id) (bowline_host_reachable) == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "No leader can reach {{ $labels.host }}."}
      - alert: BowlineHostUnhealthy
        expr: bowline_health_check_ok{check!="site"} == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The check {{ $labels.check }} is failing on {{ $labels.instance }}."}
      - alert: BowlineSiteOutage
        expr: bowline_health_check_ok{check="site"} == 0 and on (instance) bowline_raft_is_leader == 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} reports an outage. See its Overview page."}
      - alert: BowlineLeaderLost
        expr: bowline_raft_leader_lost_seconds > 60
        for: 0m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has no leader."}
      - alert: BowlineVoterSilent
        expr: bowline_raft_silent_voters > 0 and on (instance) bowline_raft_is_leader == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $value }} voters are unreachable from {{ $labels.instance }}."}
      - alert: BowlineSyncStalled
        expr: bowline_content_held_bytes < bowline_content_wanted_bytes and rate(bowline_content_received_bytes_total[5m]) == 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is missing content and is not receiving any."}
      - alert: BowlineStoreAlmostFull
        expr: bowline_store_free_bytes < 0.1 * (bowline_store_free_bytes + bowline_store_used_bytes)
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The content store on {{ $labels.instance }} is more than 90 % full."}
      - alert: BowlineRolloutFailed
        expr: bowline_rollout_state{state=~"stopped|ended"} == 1 and on (instance) bowline_raft_is_leader == 1
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "The latest rollout reported by {{ $labels.instance }} has {{ $labels.state }}."}
      - alert: BowlineClusterNodeFailed
        expr: bowline_cluster_nodes{state="failed"} > 0 and on (instance) bowline_raft_is_leader == 1
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} reports {{ $value }} failed cluster nodes."}
      - alert: BowlineHeapAlmostFull
        expr: min_over_time(jvm_memory_used_bytes{job="bowline", area="heap"}[10m]) > 0.9 * jvm_memory_max_bytes
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The heap on {{ $labels.instance }} is persistently more than 90 % full."}
