// A mock gateway for dashboard development: run `npm run mock`, then open http://localhost:8099/ui/. It serves the
// output of `npm run build`. With --watch, it runs Vite's development server with the same data.
import { existsSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { dirname, extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { WebSocketServer } from "ws";
import { liveServer } from "./mock/live.mjs";
import { answer, encoded, record } from "./mock/publicApi.mjs";
import { changeConnector, connectorConfig, connectors, plugins } from "./mock/connectors.mjs";
import { drill } from "./mock/drill.mjs";
import { follow } from "./mock/journey.mjs";
import { plan } from "./mock/plans.mjs";
import { countOffsets, keySample, volume } from "./mock/samples.mjs";
import { registry, suggestion } from "./mock/schemas.mjs";
import { search } from "./mock/search.mjs";
import { sqlAnswer } from "./mock/sql.mjs";
import * as views from "./mock/views.mjs";
import { inbound } from "./mock/inbound.mjs";
import { queues } from "./mock/queues.mjs";
import { scheduled } from "./mock/scheduled.mjs";
import { webhooks } from "./mock/webhooks.mjs";
import { changed, topicNames } from "./mock/world.mjs";

const PORT = Number(process.env.PORT ?? 8_099);
const TAIL_MS = 250;
const home = join(dirname(fileURLToPath(import.meta.url)), "..");
const TYPES = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".css": "text/css",
  ".png": "image/png",
  ".txt": "text/plain",
  ".svg": "image/svg+xml",
};
const POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

const own = {
  session: () => ({
    isAsked: false,
    hasOpenId: false,
    user: null,
    onCluster: ["READ", "WRITE", "CREATE", "DELETE", "ALTER", "DESCRIBE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"],
    createsTopics: true,
    clusterId: "taffrail-lab-1",
    hasConnect: true,
  }),
  overview: () => views.overview(),
  nodes: () => views.nodes(),
  brokers: (query, name) => views.brokerDetail({ ...query, name }),
  topics: (query, name, leaf) =>
    leaf === "keys"
      ? keySample(name, Number(query.records ?? 10_000))
      : leaf === "volume"
        ? volume(name, query)
        : leaf === "count"
          ? countOffsets(views.topicDetail(name))
          : leaf === "schema-suggestion"
            ? suggestion(name)
            : name
              ? views.topicDetail(name)
              : views.topics(query),
  groups: (query, name) => (name ? views.groupView(name) : views.groups(query)),
  mirror: (query) => views.mirror(query),
  transactions: () => views.transactions(),
  connectors: (query, _cluster, leaf) =>
    leaf === "plugins" ? plugins() : leaf === "config" ? connectorConfig(query.connector) : connectors(),
  events: (query) => views.events(query),
  series: (query) => views.series(query),
};

function reply(response, status, body) {
  response.writeHead(status, { "Content-Type": status >= 400 ? "application/problem+json" : "application/json" });
  response.end(body === undefined ? undefined : JSON.stringify(body));
}

function serveFile(path, response) {
  const file = join(home, "dist", path.slice("/ui/".length));
  const isFile = path !== "/ui/" && existsSync(file) && statSync(file).isFile();
  const chosen = isFile ? file : join(home, "dist", "index.html");
  response.writeHead(200, {
    "Content-Type": TYPES[extname(chosen)] ?? "application/octet-stream",
    "Content-Security-Policy": POLICY,
  });
  response.end(readFileSync(chosen));
}

async function bodyOf(request) {
  const parts = [];
  for await (const part of request) parts.push(part);
  return Buffer.concat(parts).toString();
}

function keyOf(request) {
  const packed = request.headers["kafka-key-base64"];
  return packed === undefined ? (request.headers["kafka-key"] ?? null) : Buffer.from(packed, "base64").toString();
}

const vite = process.argv.includes("--watch")
  ? await (await import("vite")).createServer({ root: home, server: { middlewareMode: true } })
  : null;

const server = createServer(async (request, response) => {
  const url = new URL(request.url, `http://localhost:${PORT}`);
  if (url.searchParams.has("dry_run") && !/records:delete|offsets:reset|topic-definitions/.test(url.pathname))
    return reply(response, 200, plan(url, await bodyOf(request)));
  if (url.pathname.startsWith("/ui/v1/")) {
    const [, , , kind, name, leaf] = url.pathname.split("/");
    if (leaf === "follow" && request.method === "POST")
      return void follow(decodeURIComponent(name), keyOf(request), await bodyOf(request), response);
    if (kind === "canary" && name === "drill" && request.method === "POST") return reply(response, 200, drill());
    if (kind === "sql" && request.method === "POST") {
      const { status, body } = sqlAnswer(JSON.parse(await bodyOf(request)));
      return reply(response, status, body);
    }
    if (kind === "connectors" && request.method === "POST")
      return reply(response, 204, changeConnector(Number(name), url.searchParams));
    const found = own[kind]?.(Object.fromEntries(url.searchParams), name && decodeURIComponent(name), leaf);
    return found
      ? reply(response, 200, found)
      : reply(response, 404, { title: "Not found", status: 404, detail: `there is nothing at ${url.pathname}` });
  }
  if (url.pathname.startsWith("/ui"))
    return vite ? vite.middlewares(request, response) : serveFile(url.pathname, response);
  if (url.pathname === "/") return void response.writeHead(302, { Location: "/ui/" }).end();
  if (/^\/topics\/[^/]+\/inbound/.test(url.pathname))
    return reply(response, 200, inbound(url.pathname.split("/").slice(4)));
  if (/^\/topics\/[^/]+\/webhooks/.test(url.pathname))
    return reply(response, 200, webhooks(url.pathname.split("/").slice(4).map(decodeURIComponent), url.searchParams));
  if (/^\/topics\/[^/]+\/queues/.test(url.pathname))
    return reply(response, 200, queues(url.pathname.split("/").slice(4)));
  if (/^\/topics\/[^/]+\/scheduled$/.test(url.pathname)) return reply(response, 200, scheduled);
  if (url.searchParams.has("search"))
    return void search(decodeURIComponent(url.pathname.split("/")[2]), url.searchParams, response);
  const text = await bodyOf(request);
  const found = registry(request.method, url, text) ?? answer(request.method, url, text, keyOf(request));
  return found
    ? reply(response, found.status, found.body)
    : reply(response, 404, { title: "Not found", status: 404, detail: `there is nothing at ${url.pathname}` });
});

const live = liveServer();
const tails = new WebSocketServer({ noServer: true });
tails.on("connection", (socket, request) => {
  const topic = decodeURIComponent(request.url.split("/")[2]);
  const isBusy = !changed.made.includes(topic) && topicNames().includes(topic);
  let next = isBusy ? 1_000_000n : 0n;
  let sent = (changed.sent.get(topic) ?? []).length;
  socket.send(JSON.stringify({ type: "caught_up" }));
  const timer = setInterval(() => {
    const records = isBusy
      ? Array.from({ length: 3 }, () => ({
          ...record(topic, Number(next % 24n), next++),
          timestamp: new Date().toISOString(),
        }))
      : (changed.sent.get(topic) ?? []).slice(Number(next));
    if (isBusy) {
      const own = (changed.sent.get(topic) ?? []).slice(sent);
      sent += own.length;
      records.push(...own);
    }
    if (records.length === 0) return;
    const query = new URL(request.url, "http://localhost").searchParams;
    if (!isBusy) next += BigInt(records.length);
    socket.send(
      JSON.stringify({
        type: "records",
        records: records.map((each) => encoded(each, query)),
        resume: `${topic}:0=${next}`,
      }),
    );
  }, TAIL_MS);
  socket.on("close", () => clearInterval(timer));
});
server.on("upgrade", (request, socket, head) => {
  const path = new URL(request.url, "http://localhost").pathname;
  const sockets = path === "/ui/v1/live" ? live : /^\/topics\/[^/]+\/ws$/.test(path) ? tails : null;
  if (sockets === null) socket.destroy();
  else sockets.handleUpgrade(request, socket, head, (opened) => sockets.emit("connection", opened, request));
});
server.listen(PORT, () => console.log(`mock gateway at http://localhost:${PORT}/ui/`));
