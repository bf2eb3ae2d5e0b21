connectors:
  - name: customers
    config:
      connector.class: io.debezium.connector.postgresql.PostgresConnector
      exactly.once.support: required
      database.hostname: 127.0.0.1
      database.port: 5433
      database.user: postgres
      database.dbname: postgres
      plugin.name: pgoutput
      table.include.list: public.customers
      topic.prefix: shop
      topic.creation.default.partitions: 1
      topic.creation.default.replication.factor: -1
      topic.creation.default.cleanup.policy: compact
      transforms: row,id
      transforms.row.type: io.debezium.transforms.ExtractNewRecordState
      transforms.row.delete.tombstone.handling.mode: delete-to-tombstone
      transforms.id.type: org.apache.kafka.connect.transforms.ExtractField$Key
      transforms.id.field: id
