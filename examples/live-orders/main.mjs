// Starts the shop, the worker and the receiver in one process.
import { once } from "node:events";
import { createServer } from "node:http";
import { Taffrail } from "./target/client.mjs";
import { receiver } from "./receiver.mjs";
import { shop } from "./shop.mjs";
import { packOrders } from "./worker.mjs";

const { GATEWAY, SHOP_PORT, SHOP_PASSWORD, MAIL_SECRET } = process.env;
const address = `http://localhost:${SHOP_PORT}`;

async function request(method, path, body) {
  const headers = { Authorization: `Basic ${btoa(`shop:${SHOP_PASSWORD}`)}`, "Content-Type": "application/json" };
  const response = await fetch(GATEWAY + path, { method, headers, ...(body && { body: JSON.stringify(body) }) });
  if (!response.ok) throw new Error(`${method} ${path} failed: ${await response.text()}`);
  return response.json();
}

const { key } = await request("POST", "/v3/clusters/local/api-keys", { label: "live-orders" });
const taffrail = new Taffrail(GATEWAY, { token: key });
const routes = { ...shop(taffrail, GATEWAY, (scope) => request("POST", "/tokens", scope)), ...receiver(MAIL_SECRET) };

const server = createServer(async (incoming, response) => {
  try {
    const url = new URL(incoming.url, address);
    const route = routes[`${incoming.method} ${url.pathname}`];
    const { status = 200, type = "text/plain", body = "" } = route ? await route(url.searchParams, incoming) : { status: 404 };
    response.writeHead(status, { "Content-Type": `${type}; charset=utf-8` }).end(body);
  } catch (error) {
    console.error(error);
    response.writeHead(500).end();
  }
});
await once(server.listen(Number(SHOP_PORT), "localhost"), "listening");

console.log(`The shop is at ${address}/?customer=ada`);
await packOrders(taffrail);
