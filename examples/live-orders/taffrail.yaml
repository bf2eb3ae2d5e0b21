topics:
  - name: orders
  - name: dlq.orders
    settings:
      errors.deadletterqueue.group.enable: true

queues:
  - topic: orders
    group: packers
    configs:
      errors.deadletterqueue.topic.name: dlq.orders

webhooks:
  - topic: orders
    name: mail
    url: http://localhost:${SHOP_PORT}/mail
    secret: ${MAIL_SECRET}
