// Tests that need no gateway.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { it } from "node:test";
import { gzipSync } from "node:zlib";
import { ExactNumber, parseJson, RetryJob, stringifyJson, Taffrail } from "../dist/client.js";

const GZIPPED_BYTES_MAX = 10_000;
const script = readFileSync(new URL("../dist/client.js", import.meta.url));

it("is at most 10 kB gzipped", () => {
  const bytes = gzipSync(script).length;
  assert.ok(bytes <= GZIPPED_BYTES_MAX, `${bytes} bytes`);
});

it("has no dependencies", () => {
  assert.doesNotMatch(script.toString(), /\b(import|require)\s*[("'`{*]/);
  assert.equal(JSON.parse(readFileSync(new URL("../package.json", import.meta.url))).dependencies, undefined);
});

it("parses unsafe integers as bigints, and everything else as JSON.parse does", () => {
  const text = String.raw`{"offset":9007199254740993,"a":[-9223372036854775808,9007199254740991,0.12345678901234566,1e21],"s":"\"9007199254740993\\","9007199254740993":12345678901234567890}`;
  assert.deepEqual(parseJson(text), {
    offset: 9007199254740993n,
    a: [-9223372036854775808n, 9007199254740991, 0.12345678901234566, 1e21],
    s: '"9007199254740993\\',
    "9007199254740993": 12345678901234567890n,
  });
  assert.equal(parseJson("9007199254740992"), 9007199254740992n);
  assert.throws(() => parseJson("{12345678901234567890:1}"), SyntaxError);
});

it("keeps the digits of a number that a double would change", () => {
  for (const text of ["1.234567890123456789", "-0.10000000000000001", "12e345", "1E-400", "9007199254740993.0"]) {
    assert.deepEqual(parseJson(text), new ExactNumber(text));
    assert.equal(stringifyJson(parseJson(`{"a":[${text} ],"s":"${text}"}`)), `{"a":[${text}],"s":"${text}"}`);
  }
  const ordinary = "[1.10,0.30000000000000004,1.5000000000000000000,0.0000000000000000,1e308,5e-324,100e-102]";
  assert.deepEqual(parseJson(ordinary), JSON.parse(ordinary));
});

it("converts an exact number only on request", () => {
  const amount = new ExactNumber("1.234567890123456789");
  assert.equal(`${amount}`, "1.234567890123456789");
  assert.equal(Number(amount), Number("1.234567890123456789"));
  assert.throws(() => amount + 1, /convert it with Number/);
  assert.match(JSON.stringify(amount), /^"?1\.234567890123456789"?$/);
  assert.equal(stringifyJson({ toJSON: () => amount }), amount.text);
  assert.throws(() => new ExactNumber('1,"admin":true'), /invalid number/);
});

it("writes bigints as integers, and rejects numbers that JSON lacks", () => {
  assert.equal(stringifyJson({ a: [2n ** 64n, -1n], s: "1n" }), '{"a":[18446744073709551616,-1],"s":"1n"}');
  assert.throws(() => stringifyJson({ total: NaN }), /"total" is NaN/);
});

it("rejects an option that it would ignore", async () => {
  assert.throws(() => new Taffrail("http://localhost:0", { timeout: 1 }), /unknown option "timeout": use .*timeoutMs/);
  const client = new Taffrail("http://localhost:0", { timeoutMs: 0, unset: undefined });
  await assert.rejects(client.produce("t", { value: 1 }, { after: "30d" }), /unknown option "after"/);
  await assert.rejects(client.produce("t", { value: 1, idempotencyKey: "k" }), /unknown field "idempotencyKey"/);
  await assert.rejects(client.schedule("t", { value: 1 }, { after: "1m", key: "k" }), /unknown option "key"/);
  await assert.rejects(
    client.work("t", "g", () => {}, { filter: "/a=1" }),
    /unknown option "filter"/,
  );
  assert.throws(() => client.subscribe("t", { groupId: "g" }), /unknown option "groupId"/);
  assert.throws(() => client.table("t", { filter: "/a=1" }), /unknown option "filter"/);
  await assert.rejects(client.transaction([{ topic: "t", value: 1 }], { offsets: {} }), /unknown option "offsets"/);
  await assert.rejects(
    client.subscribe("t").transaction([], { idempotencyKey: "k" }),
    /unknown option "idempotencyKey"/,
  );
  const webhook = client.webhook("t", "w");
  await assert.rejects(webhook.target("k").put({ rate_limit: 1 }), /unknown option "rate_limit": use .*rateLimit/);
  await assert.rejects(webhook.target("k").rotate({ overlap: 1 }), /unknown option "overlap"/);
  await assert.rejects(webhook.targets({ limit: 1 }).next(), /unknown option "limit"/);
});

it("rejects a key that a URL would resolve to another resource", async () => {
  const client = new Taffrail("http://localhost:0", { timeoutMs: 0 });
  for (const key of ["", ".", "..", null]) {
    assert.throws(() => client.webhook("t", "w").target(key), /invalid name/);
    await assert.rejects(client.get("t", key), /invalid name/);
  }
});

it("rejects a member's transaction outside its loop", async () => {
  const subscription = new Taffrail("http://localhost:0").subscribe("t", { group: "g" });
  await assert.rejects(subscription.transaction([]), /nothing to commit/);
});

it("rejects a record that would be stored empty or as a tombstone", async () => {
  const client = new Taffrail("http://localhost:0", { timeoutMs: 0 });
  const cases = [
    [new Date(NaN), /"value" is an invalid date/],
    [Symbol("s"), /has no value/],
    [new Map([["a", 1]]), /"value" has the type Map/],
    [{ tags: new Set(["a"]) }, /"tags" has the type Set/],
    [Promise.resolve(1), /"value" has the type Promise/],
    [new Blob(["a"]), /"value" has the type Blob/],
    [new FormData(), /"value" has the type FormData/],
    [new URLSearchParams("a=1"), /"value" has the type URLSearchParams/],
    [{ error: new Error("e") }, /"error" has the type Error/],
    [
      new (class Order {
        id = 1;
      })(),
      /"value" has the type Order/,
    ],
    [new Float32Array(1), /"value" has the type Float32Array/],
    [{ bytes: Buffer.from("a") }, /"bytes" has the type Buffer/],
    [{ run() {} }, /"run" has the type Function/],
    [[undefined], /"0" has the type undefined/],
    [{ toJSON() {} }, /"value" has the type undefined/],
  ];
  for (const [value, message] of cases)
    await assert.rejects(client.produce("t", { key: "k", value }), { name: "TypeError", message });
  assert.equal(stringifyJson([new Date(0), null]), '["1970-01-01T00:00:00.000Z",null]');
});

it("rejects headers that would not all be stored", async () => {
  const client = new Taffrail("http://localhost:0", { timeoutMs: 0 });
  for (const headers of [
    new URLSearchParams("a=1&a=2"),
    [
      ["a", 1],
      ["a", 2],
    ],
    new Set(["ab"]),
  ]) {
    await assert.rejects(client.produce("t", { value: 1, headers }), { name: "TypeError", message: /header_list/ });
  }
});

it("rejects invalid arguments before it connects", async () => {
  assert.throws(() => new Taffrail([]), /at least one URL/);
  assert.throws(() => new Taffrail("localhost:8080"), /invalid gateway URL localhost:8080: use http/);
  assert.throws(
    () => new Taffrail("http://ada:secret@localhost"),
    (error) => !error.message.includes("secret"),
  );
  const client = new Taffrail("http://localhost:0");
  assert.throws(() => client.subscribe("t", { buffer: 0 }), /buffer is 0: use an integer from 1/);
  await assert.rejects(
    client.work("t", "g", () => {}, { concurrency: 1001 }),
    /concurrency is 1001: use an integer from 1 to 1000/,
  );
  await assert.rejects(client.produce("t", { key: "k" }), /has no value/);
  await assert.rejects(client.produce("t", { value: Infinity }), /"value" is Infinity/);
  await assert.rejects(client.produce("../t", { value: 1 }), /invalid topic name/);
  await assert.rejects(
    client.produce("t", { value: 1 }, { idempotencyKey: 0 }),
    /invalid idempotencyKey "0": use a string/,
  );
  assert.throws(() => new RetryJob(604_800_001), /delayMs is 604800001: use an integer from 0 to 604800000/);
});
