import assert from "node:assert/strict";
import WebSocket from "ws";

const [url, rate, count] = process.argv.slice(2);
const idle = new Int32Array(new SharedArrayBuffer(4));
const socket = new WebSocket(url);
let startMs;
let offset = 0;
socket.on("message", (data) => {
  const frame = JSON.parse(data);
  if (frame.type === "assigned") return void (startMs = performance.now());
  if (offset === Number(count)) return;
  assert.equal(frame.offset, offset++);
  const aheadMs = startMs + (1000 * offset) / rate - performance.now();
  if (aheadMs > 1) Atomics.wait(idle, 0, 0, aheadMs);
  if (offset < count) return;
  // Over TLS, the earlier pongs wait for the event loop. Later ones would confirm unprocessed records.
  socket.pong = (_data, _mask, done) => done?.();
  console.log("processed");
  process.stdin.once("data", () => socket.close(1000));
});
socket.on("close", (code, reason) => console.log(`closed with ${code} ${reason} after ${offset} records`));
