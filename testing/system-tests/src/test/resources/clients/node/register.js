// Registers a schema with the defaults of KafkaJS's registry client.
// node register.js REGISTRY SUBJECT USER PASSWORD
// @ts-check
import registries from '@kafkajs/confluent-schema-registry'

const [host, subject, username, password] = process.argv.slice(2)
const schema = '{"type":"record","name":"Refund","namespace":"pay","fields":[]}'
await new registries.SchemaRegistry({ host, auth: { username, password } }).register({ type: registries.SchemaType.AVRO, schema }, { subject })
console.log('registered')
