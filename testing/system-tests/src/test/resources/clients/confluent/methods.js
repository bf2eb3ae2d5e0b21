// Calls every public method of Confluent's registry client.
// node methods.js GATEWAY
// @ts-check
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'

const { SchemaRegistryClient } = createRequire(import.meta.url)('@confluentinc/schemaregistry')

// The cache accessors exist for the library's own tests.
const uncalled = new Set(Object.getOwnPropertyNames(SchemaRegistryClient.prototype).filter((name) => !/^constructor$|^addTo|CacheSize$/.test(name)))

/**
 * Gives each call a new client, so that it reaches the registry.
 * @type {(method: string, ...values: unknown[]) => Promise<any>}
 */
async function call(method, ...values) {
  uncalled.delete(method)
  return SchemaRegistryClient.newClient({ baseURLs: [process.argv[2]] })[method](...values)
}

const subject = 'js-count'
const schema = { schema: '"int"', metadata: { properties: { owner: 'pay' } } }
const { id, guid } = await call('registerFullResponse', subject, schema)
assert.equal(await call('register', subject, schema), id)
assert.equal((await call('getBySubjectAndId', subject, id)).schema, schema.schema)
assert.equal((await call('getByGuid', guid)).schema, schema.schema)
assert.equal(await call('getId', subject, schema), id)
assert.equal((await call('getIdFullResponse', subject, schema)).guid, guid)
assert.equal((await call('getLatestSchemaMetadata', subject)).id, id)
assert.equal((await call('getSchemaMetadata', subject, 1)).id, id)
assert.equal((await call('getLatestWithMetadata', subject, { owner: 'pay' })).id, id)
assert.deepEqual(await call('getAllVersions', subject), [1])
assert.equal(await call('getVersion', subject, schema), 1)
assert.ok((await call('getAllSubjects')).includes(subject))
assert.equal(await call('testSubjectCompatibility', subject, { schema: '"long"' }), true)
assert.equal(await call('testCompatibility', subject, 1, { schema: '"string"' }), false)

assert.equal(await call('updateCompatibility', subject, 'FULL'), 'FULL')
assert.equal(await call('getCompatibility', subject), 'FULL')
assert.equal(await call('updateDefaultCompatibility', 'BACKWARD'), await call('getDefaultCompatibility'))
await call('updateConfig', subject, { normalize: true })
assert.equal((await call('getConfig', subject)).normalize, true)
await call('updateDefaultConfig', { normalize: false })
assert.equal((await call('getDefaultConfig')).normalize, false)
assert.equal(await call('deleteSubjectVersion', subject, 1), 1)
assert.deepEqual(await call('deleteSubject', subject, true), [1])

// Serializers take 404 to mean that the registry has no associations.
await assert.rejects(call('getAssociationsByResourceName', 'orders', '-', 'topic', ['value'], null, 0, -1), { status: 404 })
await assert.rejects(call('createAssociation', { resourceName: 'orders' }), { status: 404 })
await assert.rejects(call('deleteAssociations', 'orders', 'topic', ['value'], false), { status: 404 })

for (const local of ['config', 'clearLatestCaches', 'clearCaches', 'close']) await call(local)
assert.deepEqual([...uncalled], [])
console.log('all methods called')
