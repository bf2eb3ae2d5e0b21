// Decodes the records of __consumer_offsets as Kafka's own formatters do. A key is its type (int16) and a message. A
// value is its version (int16) and a message whose schema depends on the key's type.
import type { Reading } from "./reading";
import { type Field, type Type, WireMessage } from "./wireMessage";

const fields = (named: Record<string, Type>): Field[] => Object.entries(named).map(([name, type]) => ({ name, type }));

interface Kind {
  key: Field[];
  value: Field[];
  /** The first version of the value with compact lengths and tagged fields. */
  flexibleSince: number;
}

const OFFSET: Kind = {
  key: fields({ group: "string", topic: "string", partition: "int32" }),
  value: [
    { name: "offset", type: "int64" },
    { name: "leaderEpoch", type: "int32", since: 3 },
    { name: "metadata", type: "string" },
    { name: "commitTimestamp", type: "int64" },
    { name: "expireTimestamp", type: "int64", since: 1, until: 1 },
    { name: "topicId", type: "uuid", since: 4, tag: 0 },
  ],
  flexibleSince: 4,
};

const CLASSIC_MEMBER: Field[] = [
  { name: "memberId", type: "string" },
  { name: "groupInstanceId", type: "string", since: 3 },
  { name: "clientId", type: "string" },
  { name: "clientHost", type: "string" },
  { name: "rebalanceTimeout", type: "int32", since: 1 },
  { name: "sessionTimeout", type: "int32" },
  { name: "subscription", type: "bytes" },
  { name: "assignment", type: "bytes" },
];

const CLASSIC_GROUP: Kind = {
  key: fields({ group: "string" }),
  value: [
    { name: "protocolType", type: "string" },
    { name: "generation", type: "int32" },
    { name: "protocol", type: "string" },
    { name: "leader", type: "string" },
    { name: "currentStateTimestamp", type: "int64", since: 2 },
    { name: "members", type: { each: CLASSIC_MEMBER } },
  ],
  flexibleSince: 4,
};

const GROUP = fields({ groupId: "string" });
const MEMBER = fields({ groupId: "string", memberId: "string" });
const ASSIGNED: Field[] = [
  ...fields({ topicId: "uuid", partitions: { each: "int32" } }),
  { name: "assignmentEpochs", type: { each: "int32" }, tag: 0 },
];
const consumer = (key: Field[], value: Field[]): Kind => ({ key, value, flexibleSince: 0 });

/** Keyed by the type of the record key. */
const KINDS: Record<number, Kind> = {
  0: OFFSET,
  1: OFFSET,
  2: CLASSIC_GROUP,
  3: consumer(GROUP, [
    { name: "epoch", type: "int32" },
    { name: "metadataHash", type: "int64", tag: 0 },
    { name: "creationTimeMs", type: "int64", tag: 1 },
  ]),
  4: consumer(
    GROUP,
    fields({
      epoch: "int32",
      topics: {
        each: fields({
          topicId: "uuid",
          topicName: "string",
          numPartitions: "int32",
          partitionMetadata: { each: fields({ partition: "int32", racks: { each: "string" } }) },
        }),
      },
    }),
  ),
  5: consumer(MEMBER, [
    ...fields({
      instanceId: "string",
      rackId: "string",
      clientId: "string",
      clientHost: "string",
      subscribedTopicNames: { each: "string" },
      subscribedTopicRegex: "string",
      rebalanceTimeoutMs: "int32",
      serverAssignor: "string",
    }),
    {
      name: "classicMemberMetadata",
      type: fields({
        sessionTimeoutMs: "int32",
        supportedProtocols: { each: fields({ name: "string", metadata: "bytes" }) },
      }),
      tag: 0,
    },
  ]),
  6: consumer(GROUP, [
    { name: "assignmentEpoch", type: "int32" },
    { name: "assignmentTimestamp", type: "int64", tag: 0 },
  ]),
  7: consumer(
    MEMBER,
    fields({ topicPartitions: { each: fields({ topicId: "uuid", partitions: { each: "int32" } }) } }),
  ),
  8: consumer(
    MEMBER,
    fields({
      memberEpoch: "int32",
      previousMemberEpoch: "int32",
      state: "int8",
      assignedPartitions: { each: ASSIGNED },
      partitionsPendingRevocation: { each: ASSIGNED },
    }),
  ),
  16: consumer(
    fields({ groupId: "string", regularExpression: "string" }),
    fields({ topics: { each: "string" }, version: "int64", timestamp: "int64" }),
  ),
};

/** The int16 at the start of a key or a value. */
const headOf = (bytes: Uint8Array): number =>
  bytes.length < 2 ? -1 : new DataView(bytes.buffer, bytes.byteOffset).getInt16(0);

export function readGroupKey(key: Uint8Array): Reading {
  const type = headOf(key);
  const kind = KINDS[type];
  if (kind === undefined) return { kind: "bytes", bytes: key, why: `unknown record type ${type}` };
  return written(key, "type", new WireMessage(key.subarray(2), 0, false), kind.key);
}

/**
 * @param key the key of the same record
 */
export function readGroupValue(key: Uint8Array | null, value: Uint8Array): Reading {
  const kind = key === null ? undefined : KINDS[headOf(key)];
  if (kind === undefined) return { kind: "bytes", bytes: value };
  const version = headOf(value);
  return written(
    value,
    "version",
    new WireMessage(value.subarray(2), version, version >= kind.flexibleSince),
    kind.value,
  );
}

function written(bytes: Uint8Array, head: string, message: WireMessage, of: Field[]): Reading {
  try {
    return { kind: "json", json: `{"${head}":${headOf(bytes)},"data":${message.json(of)}}` };
  } catch (failure) {
    return {
      kind: "bytes",
      bytes,
      why: `not in Kafka's format: ${failure instanceof Error ? failure.message : String(failure)}`,
    };
  }
}
