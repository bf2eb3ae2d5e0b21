import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import WebSocket from "ws";

const [url, path] = process.argv.slice(2);
const lines = readFileSync(path, "utf8").trimEnd().split("\n");
const socket = new WebSocket(url);
let stored = 0;
socket.on("message", (data) => {
  assert.ok(data.includes('"offset"'), String(data));
  if (++stored === lines.length) socket.close(1000);
});
socket.on("close", () => console.log("stored", stored));
await once(socket, "open");
for (const line of lines) await new Promise((resolve) => socket.send(line, resolve));
