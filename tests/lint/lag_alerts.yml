# For `promtool test rules`: each alert below fires when it should, and only then.
rule_files: [../../charts/ballast/monitoring/alerts.yml]
evaluation_interval: 1m
tests:
  - name: a stall of more than ten minutes
    interval: 1m
    input_series:
      - {series: 'ballast_consumergroup_stalled_seconds{consumergroup="stuck"}', values: 0+60x14 0x5}
      - {series: 'ballast_consumergroup_stalled_seconds{consumergroup="slow"}', values: 0+60x9 0+60x9}
      - {series: 'ballast_consumergroup_stalled_seconds{consumergroup="markers"}', values: 0x20}
      - {series: 'ballast_consumergroup_lag_records{consumergroup="markers"}', values: 2x20}
    promql_expr_test:
      - {expr: &stalled 'count by (consumergroup) (ALERTS{alertname="KafkaConsumerGroupStalled", alertstate="firing"})', eval_time: 10m}
      - {expr: *stalled, eval_time: 13m, exp_samples: [{labels: '{consumergroup="stuck"}', value: 1}]}
      - {expr: *stalled, eval_time: 16m}

  - name: old unread records of a group that had members within the last hour
    interval: 1m
    input_series:
      - {series: 'ballast_consumergroup_lag_seconds{consumergroup="crashed"}', values: 0+60x80}
      - {series: 'kafka_consumergroup_members{consumergroup="crashed"}', values: 1 0x80}
      - {series: 'ballast_consumergroup_lag_seconds{consumergroup="abandoned"}', values: 0+60x80}
      - {series: 'kafka_consumergroup_members{consumergroup="abandoned"}', values: 0x80}
      - {series: 'ballast_consumergroup_lag_seconds{consumergroup="busy"}', values: 300x80}
      - {series: 'kafka_consumergroup_members{consumergroup="busy"}', values: 3x80}
    promql_expr_test:
      - {expr: &behind 'count by (consumergroup) (ALERTS{alertname="KafkaConsumerGroupBehind", alertstate="firing"})', eval_time: 19m}
      - {expr: *behind, eval_time: 22m, exp_samples: [{labels: '{consumergroup="crashed"}', value: 1}]}
      - {expr: *behind, eval_time: 70m}

  - name: readings that stay incomplete
    interval: 1m
    input_series:
      - {series: 'ballast_consumergroups_complete{job="denied"}', values: 0x20}
      - {series: 'ballast_consumergroups_complete{job="rolling"}', values: 0x9 1 0x9}
      - {series: 'ballast_consumergroups_complete{job="turned-off"}', values: 0x5 stale}
    promql_expr_test:
      - {expr: &unknown 'count by (job) (ALERTS{alertname="BallastConsumerLagUnknown", alertstate="firing"})', eval_time: 14m}
      - {expr: *unknown, eval_time: 17m, exp_samples: [{labels: '{job="denied"}', value: 1}]}

  - name: a mirror that has a lasting problem or stays behind
    interval: 1m
    input_series:
      - {series: 'ballast_mirror_problem{mirror="stopped", code="MIRROR_STOPPED"}', values: 1x20}
      - {series: 'ballast_mirror_problem{mirror="restarted", code="MIRROR_STOPPED"}', values: 0x15 1x2 0x5}
      - {series: 'ballast_mirror_lag_seconds{mirror="slow"}', values: 600x20}
      - {series: 'ballast_mirror_lag_seconds{mirror="current"}', values: 3x20}
    promql_expr_test:
      - expr: 'count by (mirror) (ALERTS{alertname=~"BallastMirror.*", alertstate="firing"})'
        eval_time: 18m
        exp_samples: [{labels: '{mirror="stopped"}', value: 1}, {labels: '{mirror="slow"}', value: 1}]

  - name: declarations that are outdated while Kafka differs from them
    interval: 1m
    input_series:
      - {series: 'ballast_cluster_findings{job="differs", code="DECLARATIONS_OUTDATED", severity="warning"}', values: 1x20}
      - {series: 'ballast_cluster_findings{job="same", code="DECLARATIONS_OUTDATED", severity="info"}', values: 1x20}
    promql_expr_test:
      - expr: 'count by (job) (ALERTS{alertname="BallastDeclarationsOutdated", alertstate="firing"})'
        eval_time: 17m
        exp_samples: [{labels: '{job="differs"}', value: 1}]

  - name: an alert has the severity of its finding
    interval: 1m
    input_series:
      - {series: 'ballast_cluster_findings{code="CONNECTION_LIMIT_REACHED", severity="info"}', values: 1x10}
      - {series: 'ballast_cluster_findings{code="BROKER_SLOW", severity="warning"}', values: 1x10}
      - {series: 'ballast_cluster_findings{code="DISK_HUNG", severity="critical"}', values: 1x10}
    promql_expr_test:
      - expr: 'count by (code, severity) (ALERTS{alertstate="firing", code!=""})'
        eval_time: 9m
        exp_samples:
          - {labels: '{code="BROKER_SLOW", severity="warning"}', value: 1}
          - {labels: '{code="DISK_HUNG", severity="critical"}', value: 1}
