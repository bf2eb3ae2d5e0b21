topics:
  - name: ${TEAM}-jobs
queues:
  - topic: ${TEAM}-jobs
    group: workers
acls:
  - {principal: "User:worker", preset: consumer, topic: "${TEAM}-jobs", group: workers}
