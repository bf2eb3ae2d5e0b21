// node dev/closedTabs.mjs URL TOPIC: a tab produces keyed frames, and two run the group guide's program, while tabs are closed.
// Prints the name of each gateway to kill, and after "heal" waits for a line of input.
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import { chromium } from "playwright-core";

const FRAMES = 500;
const RECORDS = 200;
const [url, topic] = process.argv.slice(2);
const guide = await readFile(new URL("../../docs/guides/consumer-groups.md", import.meta.url), "utf8");
const program = guide.split("```js\n")[1].split("```")[0];
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
const processed = new Set();
let answered = 0;
let replayed = 0;

async function open(report) {
  const page = await browser.newPage();
  page.on("pageerror", (error) => console.log(error.message));
  await page.exposeFunction("report", report);
  await page.goto(`${url}/v3/clusters`);
  return page;
}

async function consumer() {
  const page = await open((values) => values.forEach((value) => processed.add(value)));
  // A record counts only once the program acknowledges it, so one that was committed earlier is missed.
  await page.evaluate(`{
    const values = [];
    const fetch = (...request) => report(values.splice(0)).then(() => globalThis.fetch(...request));
    ${program}
    void work("${url}/topics/${topic}", "${topic}", ({ value }) => values.push(value));
  }`);
  return page;
}

function produce({ address, name, next, end, size }) {
  function connect() {
    const socket = new WebSocket(address);
    let sent = next;
    function fill() {
      for (; sent < Math.min(end, next + 5); sent++) {
        const records = Array.from({ length: size }, (_, i) => ({ key: `${i}`, value: sent * size + i }));
        socket.send(JSON.stringify({ type: "produce", topic: name, idempotency_key: `${sent}`, records }));
      }
    }
    socket.addEventListener("open", fill);
    socket.addEventListener("close", () => setTimeout(connect, 200));
    socket.addEventListener("message", ({ data }) => {
      const frame = JSON.parse(data);
      if (frame.type !== "produced") return socket.close();
      globalThis.report(++next, frame.replayed);
      fill();
    });
  }
  connect();
}

async function producer(end) {
  const page = await open((count, isReplayed) => {
    answered = Math.max(answered, count);
    if (isReplayed) replayed++;
  });
  const address = `${url.replace("http", "ws")}/ws`;
  await page.evaluate(produce, { address, name: topic, next: answered, end, size: RECORDS });
  return page;
}

async function until(condition) {
  for (const deadline = Date.now() + 180_000; !condition(); await pause(10)) {
    if (Date.now() > deadline) throw new Error(`Stuck at ${answered} frames and ${processed.size} records.`);
  }
}

const consumers = [await consumer(), await consumer()];
for (const half of [1, 2]) {
  const end = (half * FRAMES) / 2;
  const closed = await producer(end);
  await until(() => answered >= end - 200);
  await Promise.all([closed.close(), consumers.shift().close()]);
  consumers.push(await consumer());
  await producer(end);
  await until(() => answered >= end - 120);
  console.log(`gateway-${half}`);
  await until(() => answered === end && processed.size === end * RECORDS);
  console.log("heal");
  await once(process.stdin, "data");
}
await browser.close();
process.stdin.destroy();

const log = await fetch(`${url}/topics/${topic}/records?to=0s`, { headers: { Accept: "application/x-ndjson" } });
console.log(`stored ${(await log.text()).trim().split("\n").length}`);
console.log(`processed ${processed.size}`);
console.log(`replayed ${replayed}`);
