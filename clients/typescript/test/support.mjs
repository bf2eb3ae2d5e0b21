// Shared by the tests that need a cluster. TAFFRAIL_ADMIN is the user:password of a super user.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { connect, createServer } from "node:net";
import { json } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";

const WAIT_MS = 60_000;
const POLL_MS = 10;

export const range = (count, from = 0) => Array.from({ length: count }, (_, index) => from + index);

export async function until(condition, waitMs = WAIT_MS) {
  const deadlineMs = Date.now() + waitMs;
  while (!(await condition())) {
    assert.ok(Date.now() < deadlineMs, `still false after ${waitMs} ms: ${condition}`);
    await pause(POLL_MS);
  }
}

/** A function that sends a request as the super user. `~` stands for the cluster's path. */
export function adminAt(url) {
  return async (method, path, body) => {
    const response = await fetch(url + path.replace("~", "/v3/clusters/local"), {
      method,
      headers: { Authorization: `Basic ${btoa(process.env.TAFFRAIL_ADMIN)}`, "Content-Type": "application/json" },
      ...(body && { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    assert.ok(response.ok, `${method} ${path}: ${text}`);
    return text && JSON.parse(text);
  };
}

/** A webhook's receiver, which responds with its `status`. */
export async function receiverFor(test) {
  const receiver = { status: 200, requests: [] };
  const server = createHttpServer(async (request, response) => {
    receiver.requests.push({ path: request.url, headers: request.headers, body: await json(request) });
    response.writeHead(receiver.status).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  test.after(() => server.close().closeAllConnections());
  receiver.url = `http://127.0.0.1:${server.address().port}`;
  return receiver;
}

/** A TCP proxy whose connections a test can break. */
export async function proxyTo(url, test) {
  const target = new URL(url);
  const sockets = new Set();
  const proxy = {
    /** `up`; `down` closes new connections; `frozen` forwards nothing; `mute` forwards only to the client; `lossy` closes instead of the next response. */
    state: "up",
    sent: "",
    received: "",
    cut(state = "up") {
      proxy.state = state;
      for (const socket of sockets) socket.destroy();
    },
  };
  const server = createServer({ noDelay: true }, (client) => {
    if (proxy.state === "down") return void client.destroy();
    const gateway = connect({ port: target.port, host: target.hostname, noDelay: true });
    for (const [from, to, log] of [
      [client, gateway, "sent"],
      [gateway, client, "received"],
    ]) {
      sockets.add(from);
      from.on("error", () => {}).on("close", () => proxy.state === "frozen" || to.end());
      from.on("data", (bytes) => {
        if (proxy.state === "lossy" && from === gateway) return proxy.cut();
        if (proxy.state === "frozen" || (proxy.state === "mute" && from === client)) return;
        proxy[log] += bytes.toString("latin1");
        to.write(bytes);
      });
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  test.after(() => {
    server.close();
    proxy.cut("down");
  });
  proxy.url = `http://127.0.0.1:${server.address().port}`;
  return proxy;
}
