topics:
  - name: logs
    partitions: 6
    settings:
      retention.ms: 7d
