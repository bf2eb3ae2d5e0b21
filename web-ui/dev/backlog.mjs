// A browser and the ws client each read a backlog and acknowledge every record, beside sockets that do not read.
//   node dev/backlog.mjs --url http://localhost:8080 [--records 200000] [--stalled 100] [--work-us 100] [--only ws|chromium]
// Creates its own topic, prints a line for each client, and exits with status 1 when one fails.
import { chromium } from "playwright-core";
import WebSocket from "ws";
import { check, option } from "./scenarios.mjs";

const url = option("url", "http://localhost:8080");
const count = Number(option("records", 200_000));
const workUs = Number(option("work-us", 100));
const topic = `backlog-${Date.now().toString(36)}`;
const address = `${url.replace("http", "ws")}/topics/${topic}/ws?from=earliest`;
const RECORDS_PER_POST = 5_000;
// The gateway closes a stalled socket after 45 s.
const REPLACE_MS = 40_000;

async function fill() {
  for (let first = 0; first < count; first += RECORDS_PER_POST) {
    const lines = Array.from({ length: Math.min(RECORDS_PER_POST, count - first) }, (_, n) =>
      JSON.stringify({ n: first + n, note: "x".repeat(80) }),
    );
    const headers = { "Content-Type": "application/x-ndjson", Prefer: "return=minimal" };
    const response = await fetch(`${url}/topics/${topic}/records?partition=0`, {
      method: "POST",
      headers,
      body: lines.join("\n"),
    });
    check(response.ok, `a POST returned ${response.status}: ${await response.text()}`);
  }
}

function stall() {
  const open = () =>
    new Promise((resolve, reject) => {
      const socket = new WebSocket(address).on("error", reject).on("open", () => {
        socket.pause();
        resolve(socket);
      });
    });
  return Promise.all(Array.from({ length: Number(option("stalled", 100)) }, open));
}

/** Runs in the browser and in Node. Resolves when every record has its `acked` reply. */
function work({ address, count, workUs }, Socket = globalThis.WebSocket) {
  return new Promise((resolve, reject) => {
    const socket = new Socket(address);
    let received = 0;
    let acked = 0;
    const fail = (why) => reject(new Error(`${why} after ${received} records and ${acked} replies`));
    socket.onclose = ({ code, reason }) => fail(`closed with ${code} ${reason}`);
    socket.onerror = () => fail("the connection failed");
    socket.onmessage = ({ data }) => {
      const { type, topic, partition, offset } = JSON.parse(data);
      if (type === "error") fail(data);
      if (type === "record") {
        if (offset !== received++) fail(`offset ${offset} is out of order`);
        for (const until = performance.now() + workUs / 1000; performance.now() < until;);
        socket.send(JSON.stringify({ type: "ack", offsets: [{ topic, partition, offset }] }));
      }
      if (type === "acked" && ++acked === count) {
        resolve();
        socket.close();
      }
    };
  });
}

async function inBrowser(options) {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    args: ["--no-sandbox"],
  });
  try {
    const page = await browser.newPage();
    await page.goto(`${url}/v3/clusters`);
    await page.evaluate(work, options);
  } finally {
    await browser.close();
  }
}

async function committed(group) {
  const clusters = await (await fetch(`${url}/v3/clusters`)).json();
  const lags = await (
    await fetch(`${url}/v3/clusters/${clusters.data[0].cluster_id}/consumer-groups/${group}/lags`)
  ).json();
  return lags.data.find((lag) => lag.partition_id === 0)?.current_offset;
}

await fill();
for (const [name, client] of Object.entries({ ws: (options) => work(options, WebSocket), chromium: inBrowser })) {
  if (option("only", name) !== name) continue;
  const stalled = [await stall()];
  const replacing = setInterval(async () => stalled.push(await stall()), REPLACE_MS);
  const group = `${topic}-${name}`;
  const beganMs = performance.now();
  try {
    await client({ address: `${address}&group=${group}&ack=manual`, count, workUs });
    const seconds = ((performance.now() - beganMs) / 1000).toFixed(1);
    const offset = await committed(group);
    check(offset === count, `the committed offset is ${offset}`);
    console.log(`✓ ${name}: ${count} records acknowledged and committed in ${seconds} s`);
  } catch (failure) {
    console.log(`✕ ${name}: ${failure.message.split("\n")[0]}`);
    process.exitCode = 1;
  }
  clearInterval(replacing);
  stalled.flat().forEach((socket) => socket.terminate());
}
process.exit();
