// The mock's schema registry: a few mutable subjects, and only Avro's most common compatibility rule.
import { topicNames } from "./world.mjs";

const MADE_MS = Date.UTC(2026, 10, 3, 9, 30);
const DAY_MS = 86_400_000;
const record = (name, ...fields) => ({ type: "record", name, namespace: "io.example", fields });
const ORDER = [
  { name: "id", type: "long", doc: "Unique order ID" },
  { name: "customer", type: "string" },
];
const ITEMS = {
  name: "items",
  type: {
    type: "array",
    items: {
      type: "record",
      name: "Item",
      fields: [
        { name: "sku", type: "string" },
        { name: "price", type: { type: "bytes", logicalType: "decimal", precision: 9, scale: 2 } },
      ],
    },
  },
};
const PLACED = { name: "placedAt", type: { type: "long", logicalType: "timestamp-millis" }, default: 0 };
const PAYMENT = {
  type: "object",
  additionalProperties: false,
  required: ["id", "amount"],
  properties: {
    id: { type: "string", format: "uuid" },
    amount: { type: "number", minimum: 0 },
    paidAt: { type: "string", format: "date-time" },
  },
};
const CLICK =
  'syntax = "proto3";\npackage io.example;\n\nmessage Click {\n  string page = 1;\n  int64 at = 2;\n  map<string, string> labels = 3;\n}\n';

let nextId = 1;
const subjects = new Map();
const levels = new Map([["payments-value", "FULL"]]);

function add(subject, schema, schemaType, references = []) {
  const versions = subjects.get(subject) ?? [];
  const version = (versions.at(-1)?.version ?? 0) + 1;
  const made = {
    subject,
    version,
    id: nextId++,
    ...(schemaType === "AVRO" ? {} : { schemaType }),
    ...(references.length > 0 ? { references } : {}),
    schema,
    ts: MADE_MS + nextId * DAY_MS,
  };
  subjects.set(subject, [...versions, made]);
  return made;
}

const avro = (subject, schema, references) => add(subject, JSON.stringify(schema), "AVRO", references);
avro("io.example.Address", record("Address", { name: "street", type: "string" }, { name: "city", type: "string" }));
avro("orders-value", record("Order", ...ORDER));
avro("orders-value", record("Order", ...ORDER, ITEMS));
avro(
  "orders-value",
  record(
    "Order",
    { ...ORDER[0], doc: "Assigned by the shop" },
    { name: "customer", type: ["null", "string"], default: null },
    ITEMS,
    PLACED,
    { name: "ship", type: "io.example.Address" },
  ),
  [{ name: "io.example.Address", subject: "io.example.Address", version: 1 }],
);
avro("orders-key", "string");
add("payments-value", JSON.stringify(PAYMENT), "JSON");
add(
  "payments-value",
  JSON.stringify({ ...PAYMENT, properties: { ...PAYMENT.properties, note: { type: "string", maxLength: 200 } } }),
  "JSON",
);
add("clicks.raw.v1-value", CLICK, "PROTOBUF");
avro("audit.events.v1-value", record("Audit", { name: "who", type: "string" })).deleted = true;

const ok = (body) => ({ status: 200, body });
const refused = (code, message) => ({ status: Math.floor(code / 100), body: { error_code: code, message } });
const levelOf = (subject) => levels.get(subject) ?? "BACKWARD";
const present = (subject) => (subjects.get(subject) ?? []).filter((version) => !version.deleted);

function row(subject) {
  const latest = present(subject).at(-1);
  const shown = latest ?? subjects.get(subject).at(-1);
  return {
    subject,
    version: shown.version,
    id: shown.id,
    schemaType: shown.schemaType ?? "AVRO",
    compatibility: levelOf(subject),
    hasOwnCompatibility: levels.has(subject),
    deleted: latest === undefined,
  };
}

/** Why the draft cannot read old records: it has a field without a default that they lack. */
function objections(subject, draft) {
  const latest = present(subject).at(-1);
  if (latest === undefined || draft.schemaType !== "AVRO") return [];
  const known = new Set((JSON.parse(latest.schema).fields ?? []).map((field) => field.name));
  const missing = (JSON.parse(draft.schema).fields ?? []).filter(
    (field) => !known.has(field.name) && field.default === undefined,
  );
  if (missing.length === 0) return [];
  const reasons = missing.map(
    ({ name }) =>
      `the new schema cannot read old records: /fields: the reader has the field ${name} without a default, and the writer lacks it: add a default`,
  );
  return [
    ...reasons,
    `oldSchemaVersion: ${latest.version}`,
    `oldSchema: '${latest.schema}'`,
    `compatibility: '${levelOf(subject)}'`,
  ];
}

function invalid(draft) {
  if (draft.schemaType === "PROTOBUF") return null;
  try {
    JSON.parse(draft.schema);
    return null;
  } catch (failure) {
    return refused(
      42201,
      `Invalid schema of type ${draft.schemaType}, details: the schema is not valid JSON: ${failure.message}`,
    );
  }
}

function remove(subject, version, isPermanent) {
  const chosen = (subjects.get(subject) ?? []).filter(
    (each) => version === undefined || each.version === Number(version),
  );
  if (isPermanent)
    subjects.set(
      subject,
      subjects.get(subject).filter((each) => !chosen.includes(each)),
    );
  for (const each of chosen) each.deleted = true;
  if (subjects.get(subject)?.length === 0) subjects.delete(subject);
  return ok(chosen.map((each) => each.version));
}

/** Handles the registry's paths; null for all others. */
export function registry(method, url, text) {
  const path = url.pathname.split("/").slice(1).map(decodeURIComponent);
  const [kind, name, , version, leaf] = path;
  const query = url.searchParams;
  const names = [...subjects.keys()]
    .toSorted()
    .filter(
      (subject) =>
        subject.startsWith(query.get("subjectPrefix") ?? "") &&
        (query.get("deleted") === "true" || present(subject).length > 0),
    );
  if (kind === "subjects" && name === undefined) return ok(names.map(row));
  if (kind === "schemas" && name === undefined) return ok(names.flatMap((subject) => subjects.get(subject)));
  if (kind === "schemas")
    return ok(
      [...subjects.values()]
        .flat()
        .filter((each) => each.id === Number(path[2]))
        .map((each) => ({ subject: each.subject, version: each.version })),
    );
  if (kind === "subjects" && leaf === "referencedby")
    return ok(
      [...subjects.values()]
        .flat()
        .filter((each) => each.references?.some((used) => used.subject === name && used.version === Number(version)))
        .map((each) => each.id),
    );
  if (kind === "subjects" && method === "DELETE") return remove(name, version, query.get("permanent") === "true");
  if (kind === "subjects" && method === "POST") {
    const draft = JSON.parse(text);
    return ok(add(name, draft.schema, draft.schemaType, draft.references));
  }
  if (kind === "compatibility") {
    const draft = JSON.parse(text);
    const fault = invalid(draft);
    if (fault !== null) return fault;
    const messages = objections(path[2], draft);
    return ok({ is_compatible: messages.length === 0, messages });
  }
  if (kind === "mode") return ok({ mode: "READWRITE" });
  if (kind === "config") {
    if (method === "PUT") levels.set(name, JSON.parse(text).compatibility);
    if (method === "DELETE") levels.delete(name);
    return ok({ compatibilityLevel: levelOf(name) });
  }
  return null;
}

export function suggestion(topic) {
  if (!topicNames().includes(topic)) return null;
  const schema = {
    type: "record",
    name: "Shipping",
    fields: [
      { name: "id", type: "long" },
      { name: "carrier", type: ["null", "string"], default: null },
      { name: "at", type: "string" },
    ],
  };
  return {
    topic,
    schemaType: "AVRO",
    schema: JSON.stringify(schema),
    records: 988,
    notes: ["12 records were skipped: not JSON", "at is a string: only 981 of 988 values are timestamps"],
  };
}
