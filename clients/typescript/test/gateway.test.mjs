// The client against the secured node at TAFFRAIL_URL. TypeScriptClientTest starts one.
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  AuthenticationError,
  ConnectionError,
  InvalidRequestError,
  LockLostError,
  NotFoundError,
  PermissionError,
  PositionLostError,
  RejectJob,
  RetryJob,
  Taffrail,
} from "../dist/client.js";
import { adminAt, proxyTo, range, receiverFor, until } from "./support.mjs";

const url = process.env.TAFFRAIL_URL;
const admin = adminAt(url);
const { key } = await admin("POST", "~/api-keys", {});
const direct = new Taffrail(url, { token: key });
const run = Date.now();
let topics = 0;

/** A new topic, and a client whose connections go through a proxy. */
async function setUp(test, { partitions = 1, configs, ...options } = {}) {
  const topic = `client-${run}-${topics++}`;
  const create = () => admin("POST", "~/topics", { topic_name: topic, partitions_count: partitions, configs });
  await create();
  const proxy = await proxyTo(url, test);
  const retries = [];
  const stop = new AbortController();
  test.after(() => stop.abort());
  const connect = (more, urls = proxy.url) =>
    new Taffrail(urls, { token: key, onRetry: (error) => retries.push(error), ...options, ...more });
  const write = (values, fields) =>
    direct.produce(
      topic,
      values.map((value) => ({ value, ...fields })),
    );
  const stored = async () =>
    (await admin("GET", `/topics/${topic}/records?limit=5000`)).records.map((record) => record.value);
  const queue = () => admin("GET", `/topics/${topic}/queues/${topic}`);
  return { topic, create, proxy, retries, stop, signal: stop.signal, connect, client: connect(), write, stored, queue };
}

/** Collects values in the background. */
function collect(records) {
  const result = { values: [] };
  result.done = (async () => {
    for await (const record of records) result.values.push(record.value);
  })();
  result.has = (count) => Promise.race([until(() => result.values.length >= count), result.done]);
  return result;
}

async function take(records, count) {
  const taken = [];
  for await (const record of records) if (taken.push(record) === count) break;
  return taken;
}

const valuesOf = (records) => records.map((record) => record.value);
const count = (text, part) => text.split(part).length - 1;

describe("the client", { concurrency: 4, timeout: 120_000 }, () => {
  it("schedules, lists and cancels records", async (test) => {
    const { topic, client, stored } = await setUp(test);
    const late = await client.schedule(topic, { value: "late" }, { at: new Date("2200-01-01T00:00:00Z") });
    const soon = await client.schedule(topic, { value: "soon" }, { after: 50, id: "a/b" });
    await until(async () => (await stored()).length === 1);
    const pending = [];
    for await (const record of client.pending(topic)) pending.push([record.id, record.deliver_at, record.value]);
    assert.deepEqual(pending, [[late.id, "2200-01-01T00:00:00.000Z", "late"]]);
    assert.deepEqual([await client.cancel(topic, late.id), await client.cancel(topic, soon.id)], [true, false]);
    assert.deepEqual(await stored(), ["soon"]);
    await assert.rejects(client.cancel(`${topic}-missing`, "a"), NotFoundError);
  });

  it("batches concurrent calls, and stores them in order", async (test) => {
    const { topic, client, proxy, stored } = await setUp(test);
    const results = await Promise.all(range(2500).map((value) => client.produce(topic, { value })));
    assert.deepEqual(await stored(), range(2500));
    assert.equal(results[2].offset, 2);
    assert.equal(results[2].topic, topic);
    assert.equal(count(proxy.received, "HTTP/1.1 200"), 3);
  });

  it("writes once when a response is lost or a key is repeated", async (test) => {
    const { topic, client, proxy, retries, stored } = await setUp(test);
    proxy.state = "lossy";
    await client.produce(topic, { value: "a" });
    assert.ok(retries[0] instanceof ConnectionError);
    for (const each of [client, direct]) await each.produce(topic, { value: "b" }, { idempotencyKey: "b" });
    assert.deepEqual(await stored(), ["a", "b"]);
  });

  it("fails only the invalid calls of a batch", async (test) => {
    const { topic, client, stored } = await setUp(test);
    const results = await Promise.allSettled(
      [{ value: 1 }, { value: 2, timestamp: "never" }, { value: 3 }, { value: 4, partition: 9 }].map((record) =>
        client.produce(topic, record),
      ),
    );
    assert.ok(results[1].reason instanceof InvalidRequestError);
    assert.ok(results[3].reason instanceof NotFoundError);
    assert.deepEqual(await stored(), [1, 3]);
  });

  it("slows down to the rate of a browser token", async (test) => {
    const { topic, connect, stored } = await setUp(test);
    const client = connect({
      token: await admin("POST", "/tokens", { topic, operations: ["WRITE"], records_per_s: 10 }),
    });
    await Promise.all(range(14).map((value) => client.produce(topic, { value })));
    assert.deepEqual(await stored(), range(14));
  });

  it("preserves large integers, bytes and large records", async (test) => {
    const { topic, client } = await setUp(test);
    const values = [{ id: 2n ** 63n - 1n, n: 1 }, "é".repeat(200_000), "x".repeat(200)];
    await client.produce(
      topic,
      [...values, Uint8Array.of(255, 0)].map((value) => ({ value, headers: { h: "v" } })),
    );
    const records = await take(client.subscribe(topic, { from: "earliest" }), 4);
    assert.deepEqual(valuesOf(records), [...values, { base64: "/wA=" }]);
    assert.deepEqual(records[0].headers, { h: "v" });
  });

  it("stores an object with a base64 field as JSON", async (test) => {
    const { topic, client } = await setUp(test);
    const value = { base64: "aGk=" };
    await client.produce(topic, [{ value }, { value, value_format: "json" }, { value: { toJSON: () => value } }]);
    const records = await take(client.subscribe(topic, { from: "earliest", valueFormat: "string" }), 3);
    assert.deepEqual(valuesOf(records), Array(3).fill('{"base64":"aGk="}'));
  });

  it("produces the bytes of a received record unchanged", async (test) => {
    const { topic, client } = await setUp(test);
    const bytes = new Uint8Array([255, 0]);
    await client.produce(topic, [
      { key: bytes, value: bytes, headers: { h: bytes } },
      {
        value: 1,
        header_list: [
          ["h", bytes],
          ["h", bytes],
        ],
      },
    ]);
    const read = async (count, format) => {
      const records = await take(
        client.subscribe(topic, { from: "earliest", keyFormat: format, valueFormat: format }),
        count,
      );
      return records.map(({ key: recordKey, value, headers, header_list }) => ({
        key: recordKey,
        value,
        ...(header_list ? { header_list } : { headers }),
      }));
    };
    const originals = await read(2, "base64");
    await client.produce(topic, [...originals, ...(await read(2, "auto"))]);
    assert.deepEqual(await read(6, "base64"), [...originals, ...originals, ...originals]);
  });

  it("leaves no position or commit at a transaction marker", async (test) => {
    const { topic, client } = await setUp(test);
    await client.produce(topic, { partition: 0, value: 1 });
    const second = await client.produce(topic, { partition: 0, value: 2 });
    for (const buffer of [1, 10]) {
      const group = `${topic}-${buffer}`;
      const subscription = client.subscribe(topic, { from: "earliest", group, buffer });
      for await (const _ of subscription) {
        assert.match(subscription.position, new RegExp(`[:,]0=${second.offset}\\b`));
        await subscription.commit();
        break;
      }
      assert.equal(
        (await admin("GET", `~/consumer-groups/${group}/lags/${topic}/partitions/0`)).committed_offset,
        second.offset,
      );
    }
  });

  it("stores an ArrayBuffer and the values of a header list as bytes, and takes headers from a Map", async (test) => {
    const { topic, client } = await setUp(test);
    const bytes = Uint8Array.of(255, 0);
    await client.produce(topic, [
      { value: bytes.buffer, header_list: [["h", bytes]] },
      { value: 1, headers: new Map([["h", "v"]]) },
    ]);
    const records = await take(client.subscribe(topic, { from: "earliest" }), 2);
    assert.deepEqual(valuesOf(records), [{ base64: "/wA=" }, 1]);
    assert.deepEqual(
      records.map((record) => record.headers),
      [{ h: { base64: "/wA=" } }, { h: "v" }],
    );
  });

  it("retries a call for its whole timeout when it shares a request with older ones", async (test) => {
    const { topic, client, proxy } = await setUp(test, { timeoutMs: 1000 });
    proxy.cut("down");
    const failureTime = () => client.produce(topic, { value: 1 }).catch(() => Date.now());
    const calls = [failureTime()];
    await Promise.resolve();
    calls.push(failureTime());
    const startMs = Date.now() + 500;
    await until(() => Date.now() >= startMs);
    calls.push(failureTime());
    assert.ok((await Promise.all(calls))[2] >= startMs + 1000);
  });

  it("reports errors by type", async (test) => {
    const { topic, client, connect, proxy } = await setUp(test);
    await assert.rejects(take(client.subscribe("missing"), 1), NotFoundError);
    await assert.rejects(take(client.subscribe(topic, { from: "soon" }), 1), InvalidRequestError);
    for (const token of ["wrong", () => "wrong", undefined]) {
      await assert.rejects(take(connect({ token }).subscribe(topic), 1), AuthenticationError);
      await assert.rejects(connect({ token }).produce(topic, { value: 1 }), AuthenticationError);
    }
    const reader = connect({ token: await admin("POST", "/tokens", { topic }) });
    await assert.rejects(reader.produce(topic, { value: 1 }), PermissionError);
    proxy.cut("down");
    await assert.rejects(take(connect({ timeoutMs: 200 }).subscribe(topic), 1), ConnectionError);
    await assert.rejects(connect({ timeoutMs: 200 }).produce(topic, { value: 1 }), {
      name: "ConnectionError",
      outcomeUnknown: true,
    });
  });

  it("receives no more than its buffer ahead of the loop, and resumes in the middle of a frame", async (test) => {
    const { topic, client, proxy, write } = await setUp(test, { silenceMs: 4000 });
    await write(range(100));
    const subscription = client.subscribe(topic, { from: "earliest", buffer: 10 });
    for await (const { value } of subscription) {
      if (value < 2) continue;
      await until(() => proxy.received.includes('"pong"'));
      break;
    }
    assert.equal(count(proxy.received, '"offset"'), 10);
    assert.deepEqual(
      valuesOf(await take(client.subscribe(topic, { from: subscription.position, buffer: 1 }), 97)),
      range(97, 3),
    );
  });

  it("has no gap or duplicate when connections break", async (test) => {
    const { topic, client, proxy, retries, write } = await setUp(test);
    await write(range(300));
    const values = [];
    for await (const { value } of client.subscribe(topic, { from: "earliest", buffer: 20 })) {
      if (values.push(value) === 300) break;
      if (value % 100 === 7) proxy.cut();
    }
    assert.deepEqual(values, range(300));
    assert.ok(retries.length >= 3);
  });

  it("misses nothing that is written before its first record or to a new partition", async (test) => {
    const { topic, client, proxy, write, stop, signal } = await setUp(test);
    await write(["before"]);
    let isLive = false;
    const reader = collect(client.subscribe(topic, { signal, onCaughtUp: () => (isLive = true) }));
    await until(() => isLive);
    proxy.cut("down");
    await write(["old partition"]);
    await admin("PATCH", `~/topics/${topic}`, { partitions_count: 2 });
    await write(["new partition"], { partition: 1 });
    proxy.state = "up";
    await reader.has(2);
    stop.abort();
    await reader.done;
    assert.deepEqual(reader.values.toSorted(), ["new partition", "old partition"]);
  });

  it("moves to another gateway when one is silent", async (test) => {
    const { topic, connect, proxy, retries, write, signal } = await setUp(test, { silenceMs: 2000 });
    await write([0]);
    const reader = collect(connect({}, [proxy.url, url]).subscribe(topic, { from: "earliest", signal }));
    await reader.has(1);
    proxy.state = "frozen";
    await write([1]);
    await reader.has(2);
    assert.deepEqual(reader.values, [0, 1]);
    assert.match(retries[0].message, /silent for 2000 ms/);
  });

  it("renews its token without reconnecting", async (test) => {
    const { topic, connect, proxy, retries, write, signal } = await setUp(test);
    const expiries = [];
    const token = async () => {
      const issued = await admin("POST", "/tokens", {
        topic,
        key: "mine",
        expires_in: expiries.length === 0 ? 5 : 600,
      });
      expiries.push(Date.parse(issued.expires_at));
      return issued;
    };
    const reader = collect(connect({ token }).subscribe(topic, { from: "earliest", signal }));
    await until(() => Date.now() > expiries[0]);
    await write(["theirs"], { key: "other" });
    await write(["mine"], { key: "mine" });
    await reader.has(1);
    assert.deepEqual(reader.values, ["mine"]);
    assert.equal(expiries.length, 2);
    assert.ok(proxy.received.includes('"authenticated"'));
    assert.deepEqual(retries, []);
  });

  it("retries when the token function returns an error response", async (test) => {
    const { topic, connect, retries, write, signal } = await setUp(test);
    const hasRetried = () => retries.some((error) => /token is malformed/.test(error.message));
    let calls = 0;
    const token = () => {
      if (calls++ === 0) return admin("POST", "/tokens", { topic, expires_in: 2 });
      return hasRetried() ? key : { status: 503 };
    };
    const reader = collect(connect({ token }).subscribe(topic, { from: "earliest", signal }));
    await Promise.race([until(hasRetried), reader.done]);
    await write([1]);
    await reader.has(1);
    assert.deepEqual(reader.values, [1]);
  });

  it("stops at the first renewal that throws an AuthenticationError", async (test) => {
    const { topic, connect } = await setUp(test);
    let calls = 0;
    const token = () =>
      calls++ === 0
        ? admin("POST", "/tokens", { topic, expires_in: 4 })
        : Promise.reject(new AuthenticationError("signed out"));
    await assert.rejects(take(connect({ token }).subscribe(topic), 1), /signed out/);
    assert.equal(calls, 2);
  });

  it("keeps a saved position until it receives a record", async (test) => {
    const { topic, client, connect, create, proxy, write } = await setUp(test);
    await write(["old"]);
    const first = client.subscribe(topic, { from: "earliest" });
    await take(first, 1);
    const from = first.position;
    await admin("DELETE", `~/topics/${topic}`);
    await create();
    const lost = client.subscribe(topic, { from });
    await assert.rejects(take(lost, 1), PositionLostError);
    assert.equal(lost.position, from);
    proxy.cut("down");
    const unconnected = connect({ timeoutMs: 0 }).subscribe(topic, { from });
    await assert.rejects(take(unconnected, 1), ConnectionError);
    assert.equal(unconnected.position, from);
  });

  it("reports that retention has overtaken it", async (test) => {
    const { topic, client, write } = await setUp(test);
    await write(range(5));
    const subscription = client.subscribe(topic, { from: "earliest" });
    await take(subscription, 1);
    await admin("POST", `~/topics/${topic}/records:delete`, { before: "3" });
    const from = subscription.position;
    await assert.rejects(take(client.subscribe(topic, { from }), 1), PositionLostError);
    const resets = [];
    assert.deepEqual(
      valuesOf(await take(client.subscribe(topic, { from, onReset: (reset) => resets.push(reset) }), 2)),
      [3, 4],
    );
    assert.deepEqual(resets, [{ reason: "out_of_range", topic, partition: 0, from: 1, to: 3 }]);
  });

  it("follows a recreated topic from its start", async (test) => {
    const { topic, client, create, write, signal } = await setUp(test);
    await write(["old"]);
    const resets = [];
    const reader = collect(
      client.subscribe(topic, { from: "earliest", signal, onReset: (reset) => resets.push(reset.reason) }),
    );
    await reader.has(1);
    await admin("DELETE", `~/topics/${topic}`);
    await create();
    await write(range(3));
    await reader.has(4);
    assert.deepEqual(reader.values, ["old", 0, 1, 2]);
    assert.deepEqual(resets, ["topic_recreated"]);
  });

  it("commits in a group only what the loop has processed", async (test) => {
    const { topic, client, write, stop, signal } = await setUp(test);
    await write(range(10));
    const member = (more) => client.subscribe(topic, { group: topic, from: "earliest", ...more });
    assert.deepEqual(valuesOf(await take(member(), 3)), [0, 1, 2]);
    const second = member();
    for await (const { value } of second) {
      assert.equal(value, 2);
      await second.commit();
      break;
    }
    for await (const { value } of member({ signal })) {
      assert.equal(value, 3);
      stop.abort();
    }
    assert.deepEqual(valuesOf(await take(member(), 1)), [4]);
  });

  it("lets the event loop run while a member without I/O works through its buffer", async (test) => {
    const { topic, client, write } = await setUp(test);
    await write(range(100));
    let hasRun = false;
    for await (const { value } of client.subscribe(topic, { group: topic, from: "earliest" })) {
      if (value === 5) setImmediate(() => (hasRun = true));
      if (hasRun) break;
      assert.ok(value < 99, "the event loop was blocked");
      for (const endMs = Date.now() + 10; Date.now() < endMs;);
    }
  });

  it("misses nothing in a group when a partition is added before its first record", async (test) => {
    const { topic, client, proxy, write, signal } = await setUp(test);
    await write(["before"]);
    let isLive = false;
    const reader = collect(client.subscribe(topic, { group: topic, signal, onCaughtUp: () => (isLive = true) }));
    await until(() => isLive);
    proxy.cut("down");
    await admin("PATCH", `~/topics/${topic}`, { partitions_count: 2 });
    await write(["new partition"], { partition: 1 });
    proxy.state = "up";
    await reader.has(1);
    assert.deepEqual(reader.values, ["new partition"]);
  });

  it("shares the partitions of a group, and takes them back", async (test) => {
    const { topic, client, write, signal } = await setUp(test, { partitions: 2 });
    const leave = new AbortController();
    const join = (options) =>
      collect(client.subscribe(topic, { group: `${topic}-shared`, from: "earliest", ...options }));
    const writeBoth = (value) => Promise.all([0, 1].map((partition) => write([value + partition], { partition })));
    const first = join({ signal });
    await writeBoth(0);
    await first.has(2);
    let isAssigned = false;
    const second = join({ signal: leave.signal, onCaughtUp: () => (isAssigned = true) });
    await until(() => isAssigned);
    await writeBoth(2);
    await Promise.all([first.has(3), second.has(1)]);
    leave.abort();
    await second.done;
    await writeBoth(4);
    await first.has(5);
    assert.deepEqual([...first.values, ...second.values].toSorted(), range(6));
  });

  it("keeps a table current across a disconnection", async (test) => {
    const { topic, client, proxy } = await setUp(test, { configs: [{ name: "cleanup.policy", value: "compact" }] });
    const put = (rows) =>
      direct.produce(
        topic,
        Object.entries(rows).map(([name, value]) => ({ key: name, value })),
      );
    const versions = client.table(topic);
    test.after(() => versions.return());
    const next = async () => Object.fromEntries((await versions.next()).value);
    assert.deepEqual(await next(), {});
    await put({ a: 1, 7: 2 });
    assert.deepEqual(await next(), { a: 1, 7: 2 });
    await put({ 7: null });
    assert.deepEqual(await next(), { a: 1 });
    proxy.cut();
    await put({ a: null, b: 3 });
    assert.deepEqual(await next(), { b: 3 });
  });

  it("writes to several topics once although the response is lost", async (test) => {
    const [first, second] = [await setUp(test), await setUp(test)];
    first.proxy.state = "lossy";
    const results = await first.client.transaction([
      { topic: first.topic, value: 1 },
      { topic: second.topic, value: new Uint8Array([255]) },
    ]);
    assert.deepEqual(
      results.map(({ topic }) => topic),
      [first.topic, second.topic],
    );
    await until(async () => (await first.stored()).length > 0 && (await second.stored()).length > 0);
    assert.deepEqual(
      [await first.stored(), await second.stored(), first.retries.length > 0],
      [[1], [{ base64: "/w==" }], true],
    );
  });

  it("stores each record's results once although requests and responses are lost", async (test) => {
    const { topic, connect, proxy, write, signal } = await setUp(test);
    const output = await setUp(test);
    await write([...range(6), "end"]);
    const faults = new Map([
      [1, () => (proxy.state = "lossy")],
      [3, () => proxy.cut()],
    ]);
    const unconfirmed = [];
    const subscription = connect().subscribe(topic, { group: topic, from: "earliest", signal });
    for await (const { value } of subscription) {
      if (value === 2) continue;
      faults.get(value)?.();
      faults.delete(value);
      if ((await subscription.transaction([{ topic: output.topic, value }])) === null) unconfirmed.push(value);
      else if (value === "end") break;
    }
    await until(async () => (await output.stored()).at(-1) === "end");
    assert.deepEqual(await output.stored(), [0, 1, 3, 4, 5, "end"]);
    assert.deepEqual(unconfirmed, [1, 3]);
  });

  it("does not commit past a rejected transaction unless the loop handles it", async (test) => {
    const { topic, client, write, signal } = await setUp(test);
    const output = await setUp(test);
    await write(range(3));
    const join = () => client.subscribe(topic, { group: topic, from: "earliest", signal });
    const invalid = [{ topic: output.topic, partition: 9, value: "invalid" }];
    const careless = join();
    await assert.rejects(async () => {
      for await (const _ of careless) await careless.transaction(invalid).catch(() => {});
    }, NotFoundError);

    const careful = join();
    for await (const { value } of careful) {
      await assert.rejects(careful.transaction(invalid), NotFoundError);
      if (value === 1) await careful.commit();
      else assert.ok(await careful.transaction([{ topic: output.topic, value }]));
      await assert.rejects(careful.transaction([]), /already committed/);
      if (value === 2) break;
    }
    await until(async () => (await output.stored()).length >= 2);
    assert.deepEqual(await output.stored(), [0, 2]);
  });

  it("ends the loop at a transaction that is too large for a frame", async (test) => {
    const { topic, write, signal } = await setUp(test);
    await write([0]);
    const subscription = direct.subscribe(topic, { group: topic, from: "earliest", signal });
    await assert.rejects(async () => {
      for await (const _ of subscription) await subscription.transaction([{ topic, value: "x".repeat(20_000_000) }]);
    }, InvalidRequestError);
  });

  it("reads a key's latest value among concurrent transactions", async (test) => {
    const { topic } = await setUp(test, { partitions: 2, configs: [{ name: "cleanup.policy", value: "compact" }] });
    const other = await setUp(test);
    const keys = ["a/b", "zoë 1", "7", "50%"];
    await Promise.all(
      keys.map(async (name) => {
        for (const _ of range(10)) {
          const value = ((await direct.get(topic, name)) ?? 0) + 1;
          await direct.transaction([
            { topic, key: name, value },
            { topic: other.topic, value },
          ]);
        }
      }),
    );
    assert.deepEqual(await Promise.all(keys.map((name) => direct.get(topic, name))), [10, 10, 10, 10]);
    await assert.rejects(direct.get(`${topic}-missing`, "a"), NotFoundError);
  });

  it("gives a handler's error to the dead letter, and sends a job again", async (test) => {
    const { topic, client, write, queue, signal } = await setUp(test);
    await admin("PUT", `/topics/${topic}/queues/${topic}`, {
      configs: { "share.delivery.count.limit": 2, "share.retry.backoff.ms": 0 },
    });
    const [good] = await write(["good", "bad"]);
    const finished = [];
    const handler = ({ value }) => {
      if (value === "bad") throw new Error(`SMTP 451 ${"😀".repeat(400)}`);
      finished.push(value);
    };
    void client.work(topic, topic, handler, { signal, onError: () => {} });
    await until(async () => (await queue()).dead_lettered === 1 && (await queue()).accepted === 1);
    const { waiting_records } = await admin("POST", `/topics/${topic}/queues/${topic}/redrive`, { only: [] });
    assert.match(waiting_records[0].message, /limit: SMTP 451 (😀)+$/u);

    const support = client.queue(topic, topic);
    assert.equal((await support.status(good)).state, "finished");
    assert.deepEqual(await support.resend(good), { resent: true });
    await until(() => finished.length === 2);
    await support.replay("1h");
    await until(() => finished.length === 3);
  });

  it("manages targets with an API key, and one of them with a browser token", async (test) => {
    const { topic, client, connect, write } = await setUp(test);
    const receiver = await receiverFor(test);
    await admin("PUT", `/topics/${topic}/webhooks/out`, { targets: true });
    const webhook = client.webhook(topic, "out");
    const others = range(120, 100).map((number) => `other-${number}`);
    for (const name of others) await webhook.target(name).put({ url: `${receiver.url}/other` });
    const keysOf = async (targets) => (await Array.fromAsync(targets)).map((target) => target.key);
    assert.deepEqual(await keysOf(webhook.targets()), others);
    assert.deepEqual(await keysOf(webhook.targets({ prefix: "other-11", after: "other-117" })), [
      "other-118",
      "other-119",
    ]);

    const name = "shop/zoë 50%+?";
    const own = connect({ token: await admin("POST", "/tokens", { topic, key: name, webhook: "out" }) }).webhook(
      topic,
      "out",
    );
    const target = own.target(name);
    const created = await target.put({ url: `${receiver.url}/zoe`, headers: { "X-Token": "t" }, rateLimit: 50 });
    assert.deepEqual([created.key, created.header_names.length, created.rate_limit], [name, 1, 50]);
    assert.notEqual((await target.rotate({ overlapMs: 0 })).secret, created.secret);
    assert.deepEqual(await keysOf(own.targets()), [name]);
    await assert.rejects(own.target(others[0]).get(), PermissionError);
    assert.equal((await target.test()).status, 200);

    const received = () => receiver.requests.filter(({ body }) => body.value === "tea").length;
    const [record] = await write(["tea"], { key: name });
    await until(async () => (await own.status(record)).state === "delivered");
    assert.ok((await target.attempts()).some(({ offset }) => offset === record.offset));
    await until(async () => (await own.resend(record)).resent);
    await until(() => received() === 2);
    await target.replay(new Date(Date.now() - 3_600_000));
    await until(() => received() === 3);

    receiver.status = 500;
    const [poison] = await write(["poison"], { key: name });
    await until(async () => (await target.get()).failing_record?.offset === poison.offset);
    assert.deepEqual(await keysOf(webhook.targets({ state: "failing" })), [name]);
    assert.deepEqual(await target.skip(poison), { skipped: true });
    assert.equal((await target.resume()).key, name);
    await target.delete();
    await assert.rejects(target.get(), NotFoundError);
  });

  it("runs jobs concurrently, and retries or rejects those that fail", async (test) => {
    const { topic, client, write, queue, stop, signal } = await setUp(test);
    await write(range(12));
    const attempts = [];
    const errors = [];
    let running = 0;
    let runningMax = 0;
    const handler = async ({ value, delivery_count }) => {
      attempts.push(value);
      runningMax = Math.max(runningMax, ++running);
      await until(() => runningMax >= 4);
      running--;
      if (value === 1 && delivery_count === 1) throw new Error("transient");
      if (value === 2 && delivery_count === 1) throw new RetryJob(10);
      if (value === 3) throw new RejectJob("x".repeat(600));
    };
    const worker = client.work(topic, topic, handler, {
      concurrency: 4,
      signal,
      onError: (error) => errors.push(error.message),
    });
    await until(() => attempts.length === 14);
    stop.abort();
    await worker;
    assert.equal(runningMax, 4);
    assert.deepEqual(errors, ["transient"]);
    await until(async () => (await queue()).accepted === 11);
    await until(async () => (await queue()).dead_lettered === 1);
  });

  it("renews the lock of a long job, and finishes the job when it is stopped", async (test) => {
    const { topic, client, write, queue, stop, signal } = await setUp(test);
    await write(["long"]);
    const errors = [];
    const handler = async (job) => {
      stop.abort();
      await until(() => Date.now() > Date.parse(job.locked_until) + 500);
    };
    await client.work(topic, topic, handler, { lockMs: 3000, signal, onError: (error) => errors.push(error) });
    assert.deepEqual(errors, []);
    await until(async () => (await queue()).accepted === 1);
  });

  it("signals a lost lock, and keeps its concurrency across connections", async (test) => {
    const { topic, client, proxy, write, stop, signal } = await setUp(test);
    await write(["job"]);
    const events = [];
    const handler = async ({ delivery_count }, lock) => {
      events.push(`start ${delivery_count}`);
      if (delivery_count > 1) return stop.abort();
      proxy.cut();
      await until(() => lock.aborted);
      events.push(lock.reason instanceof LockLostError);
    };
    await client.work(topic, topic, handler, { lockMs: 3000, signal, onError: (error) => events.push(error.name) });
    assert.deepEqual(events, ["start 1", true, "LockLostError", "start 2"]);
  });

  for (const [situation, state, lockMs] of [
    ["no gateway responds to its renewal", "frozen", 1000],
    ["its connection closes long before the next renewal", "up", 3_600_000],
  ]) {
    it(`signals a lost lock when ${situation}`, async (test) => {
      const { topic, connect, proxy, write, stop, signal } = await setUp(test);
      await write(["job"]);
      let reason;
      const handler = async (_, lock) => {
        proxy.cut(state);
        await until(() => lock.aborted).catch(() => {});
        reason = lock.reason;
        proxy.cut();
        stop.abort();
      };
      await connect({ silenceMs: 600_000 }).work(topic, topic, handler, { lockMs, signal, onError() {} });
      assert.ok(reason instanceof LockLostError);
    });
  }

  it("subscribes again after a stall in which all its locks expired", async (test) => {
    const { topic, connect, proxy, write, stop, signal } = await setUp(test);
    await write(["job"]);
    const retries = [];
    const onRetry = (error) => {
      retries.push(error);
      proxy.state = "up";
    };
    const handler = () => (retries.length === 0 ? (proxy.state = "mute") : stop.abort());
    // The gateway ends only a subscription that has credit left, and a redelivery of the job can use some.
    await connect({ onRetry, silenceMs: 60_000 }).work(topic, topic, handler, {
      concurrency: 10,
      lockMs: 1000,
      signal,
      onError() {},
    });
    assert.ok(retries[0] instanceof LockLostError);
  });

  it("stops when its queue is deleted, but follows a recreated topic", async (test) => {
    const { topic, client, create, write, queue, signal } = await setUp(test);
    const jobs = [];
    const worker = client.work(topic, topic, ({ value }) => jobs.push(value), { signal }).catch((error) => error);
    const finish = async (value) => {
      await write([value]);
      await until(async () => jobs.includes(value) && (await queue()).accepted === 1);
    };
    await finish("old");
    await admin("DELETE", `~/topics/${topic}`);
    await create();
    await finish("new");
    await admin("DELETE", `/topics/${topic}/queues/${topic}`);
    assert.ok((await worker) instanceof NotFoundError);
    assert.deepEqual(jobs, ["old", "new"]);
  });

  it("settles over HTTP when its connection is lost", async (test) => {
    const { topic, connect, proxy, write, queue, stop, signal } = await setUp(test, { silenceMs: 2000 });
    await write(["job"]);
    const handler = () => void (proxy.state = "frozen");
    const worker = connect({}, [proxy.url, url]).work(topic, topic, handler, { signal });
    await until(() => proxy.state === "frozen");
    await until(async () => (await queue()).accepted === 1);
    stop.abort();
    await worker;
  });
});
