# Version 2 of Confluent REST Proxy.
paths:
  /topics:
    get:
      tags: [topics (v2)]
      summary: List topics
      responses:
        '200':
          description: The names of the topics.
          content:
            application/vnd.kafka.v2+json: {schema: {type: array, items: {type: string}}}
            application/json: {schema: {type: array, items: {type: string}}}
  /topics/{topic}:
    get:
      tags: [topics (v2)]
      summary: Describe a topic
      responses:
        '200':
          description: The topic.
          content:
            application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyTopic'}}
            application/json: {schema: {$ref: '#/components/schemas/ProxyTopic'}}
    post:
      tags: [topics (v2)]
      summary: Produce to a topic
      parameters:
      - name: async
        in: query
        description: Responds before the write is confirmed.
        schema: {type: boolean}
      requestBody:
        required: true
        content:
          application/vnd.kafka.json.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.binary.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.text.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.avro.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.jsonschema.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.protobuf.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
      responses:
        '200':
          description: A result for each record.
          content:
            application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceResponse'}}
            application/json: {schema: {$ref: '#/components/schemas/ProxyProduceResponse'}}
        '204': {description: The request has async.}
  /topics/{topic}/partitions/{partition}:
    post:
      tags: [topics (v2)]
      summary: Produce to a partition
      parameters:
      - name: async
        in: query
        description: Responds before the write is confirmed.
        schema: {type: boolean}
      requestBody:
        required: true
        content:
          application/vnd.kafka.json.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.binary.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.text.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.avro.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.jsonschema.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
          application/vnd.kafka.protobuf.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceRequest'}}
      responses:
        '200':
          description: A result for each record.
          content:
            application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyProduceResponse'}}
            application/json: {schema: {$ref: '#/components/schemas/ProxyProduceResponse'}}
        '204': {description: The request has async.}
    get:
      tags: [topics (v2)]
      summary: Describe a partition
      responses:
        '200':
          description: The partition.
          content:
            application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ProxyPartition'}}
            application/json: {schema: {$ref: '#/components/schemas/ProxyPartition'}}
  /topics/{topic}/partitions:
    get:
      tags: [topics (v2)]
      summary: List partitions
      responses:
        '200':
          description: The partitions.
          content:
            application/vnd.kafka.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/ProxyPartition'}}}
            application/json: {schema: {type: array, items: {$ref: '#/components/schemas/ProxyPartition'}}}
  /topics/{topic}/partitions/{partition}/offsets:
    get:
      tags: [topics (v2)]
      summary: Read the offset range
      responses:
        '200':
          description: The start offset and the end offset.
          content:
            application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/OffsetRange'}}
            application/json: {schema: {$ref: '#/components/schemas/OffsetRange'}}
  /consumers/{group}:
    post:
      tags: [consumers]
      summary: Create a consumer
      description: Creates a consumer instance.
      requestBody:
        required: false
        content:
          application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/ConsumerSettings'}}
          application/json: {schema: {$ref: '#/components/schemas/ConsumerSettings'}}
      responses:
        '200':
          description: The address of the instance.
          content:
            application/vnd.kafka.v2+json:
              schema:
                type: object
                required: [instance_id, base_uri]
                properties:
                  instance_id: {type: string}
                  base_uri: {type: string}
  /consumers/{group}/instances/{instance}:
    delete:
      tags: [consumers]
      summary: Delete a consumer
      description: Commits offsets and leaves the group.
      responses:
        '204': {description: The request was applied.}
  /consumers/{group}/instances/{instance}/subscription:
    get:
      tags: [consumers]
      summary: Subscription
      description: Returns the subscribed topics.
      responses:
        '200':
          description: The subscription.
          content:
            application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/Subscription'}}
            application/json: {schema: {$ref: '#/components/schemas/Subscription'}}
    post:
      tags: [consumers]
      summary: Subscribe
      description: Subscribes to topics or to a topic_pattern.
      requestBody:
        required: true
        content:
          application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/Subscription'}}
          application/json: {schema: {$ref: '#/components/schemas/Subscription'}}
      responses:
        '204': {description: The request was applied.}
    delete:
      tags: [consumers]
      summary: Unsubscribe
      description: Ends the subscription.
      responses:
        '204': {description: The request was applied.}
  /consumers/{group}/instances/{instance}/assignments:
    get:
      tags: [consumers]
      summary: Assignments
      description: Returns the assigned partitions.
      responses:
        '200':
          description: The assignment.
          content:
            application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/PartitionList'}}
            application/json: {schema: {$ref: '#/components/schemas/PartitionList'}}
    post:
      tags: [consumers]
      summary: Assign
      description: Assigns exactly these partitions to the consumer.
      requestBody:
        required: true
        content:
          application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/PartitionList'}}
          application/json: {schema: {$ref: '#/components/schemas/PartitionList'}}
      responses:
        '204': {description: The request was applied.}
  /consumers/{group}/instances/{instance}/records:
    get:
      tags: [consumers]
      summary: Poll
      description: Returns the next records. With auto commit, they count as processed at the next poll.
      parameters:
      - name: timeout
        in: query
        description: How long to wait, in milliseconds, up to 60000.
        schema: {type: integer, format: int32}
      - name: max_bytes
        in: query
        description: The maximum response size, up to 64 MiB.
        schema: {type: integer, format: int32}
      - name: retry
        in: query
        description: The number of the batch to return, counting polls from 1. The number of the last batch (header Kafka-Batch) returns the same
          records again, and the following number returns the next batch. A client that always sends it can retry a poll whose response was lost.
        schema: {type: integer, format: int64}
      responses:
        '200':
          description: The records.
          content:
            application/vnd.kafka.json.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}}
            application/vnd.kafka.binary.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}}
            application/vnd.kafka.text.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}}
            application/vnd.kafka.avro.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}}
            application/vnd.kafka.jsonschema.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}}
            application/vnd.kafka.protobuf.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/TopicRecord'}}}
  /consumers/{group}/instances/{instance}/offsets:
    get:
      tags: [consumers]
      summary: Committed
      description: Returns the committed offsets of the partitions in the body or query.
      parameters:
      - name: partition
        in: query
        description: A partition, as TOPIC:N.
        schema: {type: array, items: {type: string}}
      responses:
        '200':
          description: The committed offsets.
          content:
            application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/OffsetList'}}
            application/json: {schema: {$ref: '#/components/schemas/OffsetList'}}
    post:
      tags: [consumers]
      summary: Commit
      description: Commits the offsets of the last processed records; without a body, commits everything that was delivered.
      requestBody:
        required: false
        content:
          application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/OffsetList'}}
          application/json: {schema: {$ref: '#/components/schemas/OffsetList'}}
      responses:
        '200':
          description: The committed offsets.
          content:
            application/vnd.kafka.v2+json: {schema: {type: array, items: {$ref: '#/components/schemas/CommittedOffset'}}}
            application/json: {schema: {type: array, items: {$ref: '#/components/schemas/CommittedOffset'}}}
        '204': {description: The offsets of a Strimzi client were committed.}
  /consumers/{group}/instances/{instance}/positions:
    post:
      tags: [consumers]
      summary: Seek
      description: Seeks to offsets or timestamps.
      requestBody:
        required: true
        content:
          application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/SeekRequest'}}
          application/json: {schema: {$ref: '#/components/schemas/SeekRequest'}}
      responses:
        '204': {description: The request was applied.}
  /consumers/{group}/instances/{instance}/positions/beginning:
    post:
      tags: [consumers]
      summary: Seek to the beginning
      description: Applies to the given partitions.
      requestBody:
        required: true
        content:
          application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/PartitionList'}}
          application/json: {schema: {$ref: '#/components/schemas/PartitionList'}}
      responses:
        '204': {description: The request was applied.}
  /consumers/{group}/instances/{instance}/positions/end:
    post:
      tags: [consumers]
      summary: Seek to the end
      description: Applies to the given partitions.
      requestBody:
        required: true
        content:
          application/vnd.kafka.v2+json: {schema: {$ref: '#/components/schemas/PartitionList'}}
          application/json: {schema: {$ref: '#/components/schemas/PartitionList'}}
      responses:
        '204': {description: The request was applied.}
components:
  schemas:
    OffsetRange:
      type: object
      required: [beginning_offset, end_offset]
      properties:
        beginning_offset: {type: integer, format: int64}
        end_offset: {type: integer, format: int64}
    ProxyTopic:
      type: object
      required: [name, configs, partitions]
      properties:
        name: {type: string}
        configs: {type: object, additionalProperties: {type: [string, 'null']}}
        partitions: {type: array, items: {$ref: '#/components/schemas/ProxyPartition'}}
    ProxyPartition:
      type: object
      required: [partition, leader, replicas]
      properties:
        partition: {type: integer, format: int32}
        leader: {type: integer, format: int32}
        replicas: {type: array, items: {$ref: '#/components/schemas/ProxyReplica'}}
    ProxyReplica:
      type: object
      required: [broker, leader, in_sync]
      properties:
        broker: {type: integer, format: int32}
        leader: {type: boolean}
        in_sync: {type: boolean}
    ProxyRecord:
      type: object
      required: [topic, key, value, partition, offset]
      properties:
        topic: {type: string}
        key: {$ref: '#/components/schemas/JsonValue'}
        value: {$ref: '#/components/schemas/JsonValue'}
        partition: {type: integer, format: int32}
        offset: {type: integer, format: int64}
    ProxyProduceRequest:
      type: object
      required: [records]
      properties:
        records: {type: array, items: {$ref: '#/components/schemas/RecordEnvelope'}}
        key_schema: {type: string}
        key_schema_id: {type: [integer, 'null'], format: int32}
        value_schema: {type: string}
        value_schema_id: {type: [integer, 'null'], format: int32}
    ProxyProduceResponse:
      type: object
      required: [offsets, key_schema_id, value_schema_id]
      properties:
        offsets: {type: array, items: {$ref: '#/components/schemas/ProxyOffset'}}
        key_schema_id: {type: [integer, 'null'], format: int32}
        value_schema_id: {type: [integer, 'null'], format: int32}
    ProxyOffset:
      type: object
      required: [partition, error_code, error]
      properties:
        partition: {type: [integer, 'null'], format: int32}
        offset: {type: [integer, 'null'], format: int64}
        error_code: {type: [integer, 'null'], format: int32}
        error: {type: [string, 'null']}
    ConsumerSettings:
      type: object
      properties:
        name: {type: string}
        format: {type: string, enum: [binary, json, text, avro, jsonschema, protobuf]}
        auto.offset.reset: {type: string, enum: [earliest, latest, none]}
        auto.commit.enable: {type: [boolean, string]}
        enable.auto.commit: {type: [boolean, string]}
        isolation.level: {type: string, enum: [read_committed, read_uncommitted]}
        fetch.min.bytes: {type: [integer, string]}
        consumer.request.timeout.ms: {type: [integer, string]}
        client.id: {type: string}
    Subscription:
      type: object
      properties:
        topics: {type: array, items: {type: string}}
        topic_pattern: {type: string}
    PartitionList:
      type: object
      required: [partitions]
      properties:
        partitions: {type: array, items: {$ref: '#/components/schemas/TopicPartition'}}
    TopicPartition:
      type: object
      required: [topic, partition]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
    OffsetList:
      type: object
      required: [offsets]
      properties:
        offsets: {type: array, items: {$ref: '#/components/schemas/PartitionOffset'}}
    CommittedOffset:
      type: object
      required: [topic, partition, consumed, committed]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        consumed: {type: integer, format: int64}
        committed: {type: integer, format: int64}
    SeekRequest:
      type: object
      properties:
        offsets: {type: array, items: {$ref: '#/components/schemas/PartitionOffset'}}
        timestamps: {type: array, items: {$ref: '#/components/schemas/PartitionTime'}}
    PartitionTime:
      type: object
      required: [topic, partition, timestamp]
      properties:
        topic: {type: string}
        partition: {type: integer, format: int32}
        timestamp: {type: [string, integer]}
