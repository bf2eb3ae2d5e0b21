topics:
  - name: sales
    partitions: 3

  # A compacted topic keeps the latest value of each key, so it can be read as a table.
  - name: revenue
    partitions: 3
    settings:
      cleanup.policy: compact
