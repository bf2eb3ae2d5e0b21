topics:
  # One partition has all events in one order, and -1 keeps them forever.
  - name: order-events
    partitions: 1
    settings:
      retention.ms: -1
