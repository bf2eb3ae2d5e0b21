// Exchanges records whose schemas have references between Confluent's serializers and the HTTP API.
// node references.js GATEWAY
// @ts-check
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'

// Confluent's package is CommonJS, and must share its copy of the Protobuf runtime.
const require = createRequire(import.meta.url)
const confluent = require('@confluentinc/schemaregistry')
const { create, createFileRegistry, fromJson, toJson } = require('@bufbuild/protobuf')
const { FileDescriptorSetSchema } = require('@bufbuild/protobuf/wkt')

const gateway = process.argv[2]
const { VALUE } = confluent.SerdeType
const order = { id: 'a', sum: { euros: 12, cents: 50 } }

/** Each client has its own cache, so a deserializer fetches all that it needs. */
const client = () => new confluent.SchemaRegistryClient({ baseURLs: [gateway] })

/** @type {(path: string, init?: RequestInit) => Promise<any>} */
async function request(path, init) {
  const response = await fetch(gateway + path, init)
  const body = await response.json()
  assert.ok(response.ok, JSON.stringify(body))
  return body
}

/** @type {(topic: string, serialized: Buffer, deserialize: (bytes: Buffer) => Promise<unknown>) => Promise<void>} */
async function exchange(topic, serialized, deserialize) {
  const path = `/topics/${topic}/records`
  await request(path, { method: 'POST', headers: { 'Content-Type': 'application/octet-stream' }, body: serialized })
  await request(path, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(order) })

  assert.deepEqual((await request(`${path}?from=earliest`)).records[0].value, order)
  const stored = (await request(`${path}?from=earliest&value_format=base64`)).records[1].value.base64
  assert.deepEqual(JSON.parse(JSON.stringify(await deserialize(Buffer.from(stored, 'base64')))), order)
  console.log(topic, 'exchanged')
}

/** @type {(topic: string, schemaType: string, name: string, schemas: object[]) => Promise<void>} */
async function register(topic, schemaType, name, [money, value, laterMoney]) {
  const subject = `${topic}-money`
  await client().register(subject, { schemaType, schema: JSON.stringify(money) })
  await client().register(`${topic}-value`, { schemaType, schema: JSON.stringify(value), references: [{ name, subject, version: -1 }] })
  await client().register(subject, { schemaType, schema: JSON.stringify(laterMoney) })
}

const amounts = [{ name: 'euros', type: 'int' }, { name: 'cents', type: 'int' }]
await register('avro', 'AVRO', 'Money', [
  { type: 'record', name: 'Money', fields: amounts },
  { type: 'record', name: 'Order', fields: [{ name: 'id', type: 'string' }, { name: 'sum', type: 'Money' }] },
  { type: 'record', name: 'Money', fields: [...amounts].reverse() },
])
await exchange(
  'avro',
  await new confluent.AvroSerializer(client(), VALUE, { useLatestVersion: true }).serialize('avro', order),
  (bytes) => new confluent.AvroDeserializer(client(), VALUE, {}).deserialize('avro', bytes),
)

const money = { type: 'object', properties: { euros: { type: 'integer' }, cents: { type: 'integer' } } }
await register('json', 'JSON', 'money.json', [
  money,
  { type: 'object', properties: { id: { type: 'string' }, sum: { $ref: 'money.json' } } },
  { ...money, title: 'Money' },
])
await exchange(
  'json',
  await new confluent.JsonSerializer(client(), VALUE, { useLatestVersion: true, validate: true }).serialize('json', order),
  (bytes) => new confluent.JsonDeserializer(client(), VALUE, { validate: true }).deserialize('json', bytes),
)

// The serializer registers both files itself, as descriptors.
/** @type {(name: string, number: number, type: string, more?: object) => object} */
const field = (name, number, type, more) => ({ name, jsonName: name, number, type, label: 'LABEL_OPTIONAL', ...more })
const file = { package: 'shop', syntax: 'proto3' }
const files = createFileRegistry(fromJson(FileDescriptorSetSchema, {
  file: [
    { ...file, name: 'shop/money.proto', messageType: [{ name: 'Money', field: [field('euros', 1, 'TYPE_INT32'), field('cents', 2, 'TYPE_INT32')] }] },
    {
      ...file,
      name: 'shop/order.proto',
      dependency: ['shop/money.proto'],
      messageType: [{ name: 'Order', field: [field('id', 1, 'TYPE_STRING'), field('sum', 2, 'TYPE_MESSAGE', { typeName: '.shop.Money' })] }],
    },
  ],
}))
const Order = files.getMessage('shop.Order')
const serializer = new confluent.ProtobufSerializer(client(), VALUE, { autoRegisterSchemas: true })
serializer.registry.add(Order)
await exchange(
  'protobuf',
  await serializer.serialize('protobuf', create(Order, order)),
  async (bytes) => toJson(Order, await new confluent.ProtobufDeserializer(client(), VALUE, {}).deserialize('protobuf', bytes)),
)
