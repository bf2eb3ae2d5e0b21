// Registers schemas, writes a record with each, and reads what is in the topics: "TOPIC {json}" a line.
// node schemas.js REGISTRY BROKERS TOPIC…
import { Kafka, logLevel } from 'kafkajs'
import registries from '@kafkajs/confluent-schema-registry'

const { SchemaRegistry, SchemaType } = registries
const [host, brokers, ...topics] = process.argv.slice(2)
const registry = new SchemaRegistry({ host })
const kafka = new Kafka({ brokers: brokers.split(','), logLevel: logLevel.ERROR })

const schemas = [
  { type: SchemaType.AVRO, schema: '{"type":"record","name":"Order","namespace":"shop","fields":[{"name":"id","type":"long"}]}' },
  { type: SchemaType.JSON, schema: '{"type":"object","properties":{"id":{"type":"integer"}},"required":["id"]}' },
  { type: SchemaType.PROTOBUF, schema: 'syntax = "proto3"; package shop; message Order { int32 id = 1; }' },
]

const producer = kafka.producer()
await producer.connect()
for (const [i, topic] of topics.entries()) {
  const { id } = await registry.register(schemas[i], { subject: `${topic}-value` })
  await producer.send({ topic, messages: [{ value: await registry.encode(id, { id: 1 }) }] })
}
await producer.disconnect()

const consumer = kafka.consumer({ groupId: 'schemas' })
await consumer.connect()
await consumer.subscribe({ topics, fromBeginning: true })
let left = 2 * topics.length
await new Promise((resolve, reject) => {
  consumer.run({
    eachMessage: async ({ topic, message }) => {
      try {
        console.log(topic, JSON.stringify(await registry.decode(message.value)))
      } catch (e) {
        reject(e)
      }
      if (--left === 0) resolve()
    },
  })
})
await consumer.disconnect()
