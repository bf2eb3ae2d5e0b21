connectors:
  - name: parcels
    config:
      connector.class: org.apache.kafka.connect.file.FileStreamSourceConnector
      exactly.once.support: required
      file: target/parcels.txt
      topic: parcels
      topic.creation.default.partitions: 1
      topic.creation.default.replication.factor: -1
      value.converter: org.apache.kafka.connect.storage.StringConverter

  - name: weights
    config:
      connector.class: org.apache.kafka.connect.file.FileStreamSinkConnector
      topics: parcels
      file: target/weights.txt
      transforms: number
      transforms.number.type: org.apache.kafka.connect.transforms.Cast$Value
      transforms.number.spec: kg:float64
      errors.tolerance: all
      errors.deadletterqueue.topic.name: unweighed
      errors.deadletterqueue.topic.replication.factor: -1
      errors.deadletterqueue.context.headers.enable: true
