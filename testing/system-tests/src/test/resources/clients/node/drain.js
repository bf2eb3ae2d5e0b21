// kafkajs consumes a topic, and prints the offsets that it received once it has committed the end.
import kafkajs from 'kafkajs'

const { Kafka, logLevel } = kafkajs
const [, , brokers, topic] = process.argv
const kafka = new Kafka({ brokers: brokers.split(','), logLevel: logLevel.NOTHING })
const admin = kafka.admin()
const consumer = kafka.consumer({ groupId: `kafkajs-${topic}`, maxWaitTimeInMs: 200 })
const [{ high }] = await admin.fetchTopicOffsets(topic)
const offsets = []
await consumer.subscribe({ topic, fromBeginning: true })
await new Promise((resolve) => {
  consumer.on(consumer.events.COMMIT_OFFSETS, ({ payload }) => {
    if (payload.topics[0].partitions[0].offset === high) resolve()
  })
  consumer.run({ eachBatch: async ({ batch }) => offsets.push(...batch.messages.map((each) => each.offset)) })
})
console.log(offsets.join(' '))
await Promise.all([consumer.disconnect(), admin.disconnect()])
