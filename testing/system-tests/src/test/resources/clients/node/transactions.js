// kafkajs with transactions, driven by lines: see TransactionalClient.
import { createInterface } from 'node:readline'
import kafkajs from 'kafkajs'

const { Kafka, logLevel, Partitioners } = kafkajs
const [, , brokers, transactionalId] = process.argv
const kafka = new Kafka({
  brokers: brokers.split(','),
  logLevel: logLevel.NOTHING,
  retry: { initialRetryTime: 50, retries: 20 }
})
const producer = kafka.producer({
  transactionalId,
  maxInFlightRequests: 1,
  idempotent: true,
  createPartitioner: Partitioners.DefaultPartitioner
})
await producer.connect()
// kafkajs asks for its identity with the first transaction.
await (await producer.transaction()).abort()
let open

const tasks = {
  async begin(topic, value) {
    open = await producer.transaction()
    await open.send({ topic, messages: [{ value }] })
    return 'open'
  },
  async commit() {
    try {
      await open.commit()
      return 'committed'
    } catch (refused) {
      return ['PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH'].includes(refused.type)
        ? 'fenced'
        : `refused ${refused.type} ${refused.message}`
    }
  },
  async abort() {
    await open.abort()
    return 'aborted'
  },
  async copy(source, groupId, target, count) {
    const consumer = kafka.consumer({ groupId, readUncommitted: false, maxWaitTimeInMs: 200 })
    await consumer.connect()
    await consumer.subscribe({ topic: source, fromBeginning: true })
    const records = []
    await new Promise((resolve) =>
      consumer.run({
        autoCommit: false,
        eachMessage: async ({ message }) => {
          records.push(message)
          if (records.length === Number(count)) resolve()
        }
      })
    )
    const transaction = await producer.transaction()
    await transaction.send({ topic: target, messages: records.map(({ value }) => ({ value })) })
    const offset = `${Number(records.at(-1).offset) + 1}`
    await transaction.sendOffsets({
      consumerGroupId: groupId,
      topics: [{ topic: source, partitions: [{ partition: 0, offset }] }]
    })
    await transaction.commit()
    await consumer.disconnect()
    return 'copied'
  }
}

console.log('ready')
for await (const line of createInterface({ input: process.stdin })) {
  const [command, ...words] = line.split(' ')
  console.log(await tasks[command](...words))
}
