# Every kind of resource except connectors. Its variables have the names that an export gives them.
x-week: &week
  retention.ms: 7d

topics:
  - name: orders
    partitions: 3
    settings:
      <<: *week
      retention.groups: accounting
  - {name: no, partitions: 1}
  - {name: 1.10, partitions: 1, settings: *week}
  - name: dlq.orders
    settings: {errors.deadletterqueue.group.enable: TRUE}

user_groups:
  - {name: shop, members: [ada, grace]}

acls:
  - {principal: "Group:shop", preset: [producer, queue], topic: orders, group: packers}
  - {principal: "User:ada", resource_type: cluster, operation: describe}
  - {principal: "User:grace", resource_type: topic, resource_name: dlq., pattern_type: prefixed, operation: [read, write], permission: deny, host: 10.0.0.0/8}

quotas:
  - {user: ada, quotas: {producer_byte_rate: 1MiB, request_percentage: 12.5}}
  - {client_id: <default>, quotas: {consumer_byte_rate: 50000000}}

schemas:
  - subject: customers-value
    compatibility: FULL
    schema: '{"type":"record","name":"Customer","fields":[{"name":"home","type":"Address"}]}'
    references: [{name: Address, subject: address, version: 1}]
  - subject: address
    compatibility: NONE
    schema: '{"type":"record","name":"Address","fields":[{"name":"city","type":"string"}]}'
  - subject: address
    schema: '{"type":"record","name":"Address","fields":[{"name":"zip","type":"int"}]}'
  - {subject: address, compatibility: null}
  - subject: parcels-value
    schema: |
      syntax = "proto3";
      message Parcel { string id = 1; }
  - subject: ":.legacy:notes-value"
    schema: '{"type":"object","description":"costs $${price}"}'
    metadata: '{"properties":{"owner":"shop"}}'

queues:
  - topic: orders
    group: packers
    keep_unread: true
    configs:
      errors.deadletterqueue.topic.name: dlq.orders
      share.retry.backoff.ms: 2s
  - {topic: no, group: 1.10, filter: /status=paid, rate_limit: 500}

webhooks:
  - topic: orders
    name: mail
    url: ${WEBHOOK_ORDERS_MAIL_URL}
    secret: ${WEBHOOK_ORDERS_MAIL_SECRET}
    headers:
      Authorization: ${WEBHOOK_ORDERS_MAIL_AUTHORIZATION}
    body: value
    concurrency: 4
    configs: {share.paused: true, share.delivery.count.limit: 10}
  - {topic: 1.10, name: customers, targets: true, filter: [/status=paid, /total>10]}

inbound:
  - topic: no
    name: payments
    sender: stripe
    secret: ${INBOUND_NO_PAYMENTS_SECRET}
    key_from: /data/object/customer
    keep_headers: [User-Agent]
  - topic: no
    name: scale
    sender: hmac
    secret: ${INBOUND_NO_SCALE_SECRET}
    signature_header: X-Signature
    signature_prefix: sha256=
    id_from: /id
    rate_max: 5
