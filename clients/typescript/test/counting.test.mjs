// Runs the service of docs/guides/filter-and-count.md while it and its node are killed. CountingGuideTest provides the
// empty directory TAFFRAIL_DIRECTORY, and the free ports TAFFRAIL_HTTP_PORT and TAFFRAIL_KAFKA_PORT.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, it } from "node:test";
import { fileURLToPath } from "node:url";
import { Taffrail } from "../dist/client.js";
import { range, until } from "./support.mjs";

const ORDERS = 1_500;
const CUSTOMERS = 9;
const RECOVERY_MS = 180_000;
const { TAFFRAIL_DIRECTORY: directory, TAFFRAIL_HTTP_PORT: httpPort, TAFFRAIL_KAFKA_PORT: kafkaPort } = process.env;
const url = `http://127.0.0.1:${httpPort}`;
const launcher = fileURLToPath(new URL("../../../taffrail", import.meta.url));
const guide = readFileSync(new URL("../../../docs/guides/filter-and-count.md", import.meta.url), "utf8");
const service = join(directory, "count.mjs");
writeFileSync(
  service,
  /```js\n(.*?)```/s.exec(guide)[1].replace("@taffrail/client", import.meta.resolve("../dist/client.js")),
);

const running = new Set();
after(() => Promise.all([...running].map(kill)));

function start(program, ...words) {
  const child = spawn(program, words, {
    env: { ...process.env, TAFFRAIL_URL: url },
    stdio: ["ignore", "pipe", "inherit"],
  });
  running.add(child);
  return child.on("exit", () => running.delete(child));
}

async function kill(child) {
  assert.ok(running.has(child), `${child.spawnargs} has exited by itself`);
  child.kill("SIGKILL");
  await once(child, "exit");
}

const startService = () => start(process.execPath, service);

async function startNode() {
  const settings = [
    "min.heartbeat.interval.ms=500",
    "heartbeat.interval.ms=500",
    "min.session.timeout.ms=6000",
    "session.timeout.ms=6000",
  ];
  const node = start(
    launcher,
    "up",
    "--data",
    join(directory, "data"),
    "--http-port",
    httpPort,
    "--kafka-port",
    kafkaPort,
    ...settings.flatMap((each) => ["--set", `group.consumer.${each}`]),
  );
  let output = "";
  node.stdout.on("data", (bytes) => (output += bytes));
  await until(() => output.includes("taffrail is up") || !running.has(node), RECOVERY_MS);
  assert.ok(running.has(node), output);
  return node;
}

it("copies and counts every paid order once", async (test) => {
  let node = await startNode();
  for (const [, command] of guide.matchAll(/^taffrail (topic create .*)$/gm))
    execFileSync(launcher, [...command.split(" "), "--http", url]);
  const client = new Taffrail(url, { timeoutMs: RECOVERY_MS });
  const orders = range(ORDERS).map((id) => ({
    key: `customer/${id % CUSTOMERS}`,
    value: { id, status: id % 5 === 0 ? "open" : "paid" },
  }));
  const paid = orders.filter(({ value }) => value.status === "paid");
  await client.produce("orders", orders);

  const copied = [];
  const stop = new AbortController();
  test.after(() => stop.abort());
  void (async () => {
    for await (const { key, value } of client.subscribe("paid-orders", { from: "earliest", signal: stop.signal }))
      copied.push({ key, value });
  })();
  /** Waits for more results, so that each fault hits a working service. */
  async function progress() {
    const goal = copied.length + 40;
    assert.ok(goal < paid.length, "the orders ran out before the last fault");
    await until(() => copied.length >= goal, RECOVERY_MS);
  }

  const instances = [startService()];
  await progress();
  await kill(instances.pop());
  instances.push(startService(), startService());
  for (const round of range(4)) {
    await progress();
    await kill(instances.shift());
    instances.push(startService());
    if (round % 2 === 0) continue;
    await progress();
    await kill(node);
    node = await startNode();
  }

  // A duplicate would arrive before the last order of its key.
  const last = range(CUSTOMERS).map((each) => ({ key: `customer/${each}`, value: { id: -1, status: "paid" } }));
  await client.produce("orders", last);
  await until(() => copied.filter(({ value }) => value.id === -1).length >= CUSTOMERS, RECOVERY_MS);
  const expected = Map.groupBy([...paid, ...last], ({ key }) => key);
  assert.deepEqual(
    Map.groupBy(copied, ({ key }) => key),
    expected,
  );
  for (const [key, records] of expected) assert.equal(await client.get("paid-counts", key), records.length, key);
  for (const instance of instances) await kill(instance);
});
