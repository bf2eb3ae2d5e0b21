// The packed client in Node.js and Chromium, while a gateway is killed and a token expires. ClientFailoverTest starts the cluster.
// TAFFRAIL_URLS lists two gateways, and the shell command TAFFRAIL_KILL kills the first.
import assert from "node:assert/strict";
import { exec, execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, it } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { adminAt, range, until } from "./support.mjs";

const RECORDS = 10_000;
const TOPIC = "orders";
const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const { chromium } = createRequire(path("../../../web-ui/"))("playwright-core");
const urls = process.env.TAFFRAIL_URLS.split(",");
const admin = adminAt(urls[1]);

const project = mkdtempSync(join(tmpdir(), "client-"));
const npm = (...words) => execFileSync("npm", [...words, "--silent"], { cwd: project, encoding: "utf8" }).trim();
writeFileSync(join(project, "package.json"), '{"type":"module"}');
npm("install", "--offline", "--no-audit", `./${npm("pack", path("..")).split("\n").at(-1)}`);
writeFileSync(join(project, "main.js"), 'export * from "@taffrail/client";');
const { Taffrail } = await import(pathToFileURL(join(project, "main.js")));

/** The page of the guide, so that the guide stays correct. */
const livePage = /```html\n(.*?)```/s.exec(readFileSync(path("../../../docs/guides/typescript-client.md"), "utf8"))[1];
let issuesTokens = true;
const site = createServer(async (request, response) => {
  const send = (type, body) => response.writeHead(200, { "Content-Type": type }).end(body);
  if (request.url === "/live") send("text/html", livePage.replaceAll("http://localhost:8080", urls[1]));
  else if (request.url === "/packed.js")
    send("text/javascript", readFileSync(join(project, "node_modules/@taffrail/client/dist/client.js")));
  else if (request.url !== "/token") send("text/html", "<!doctype html>");
  else if (!issuesTokens) response.writeHead(503).end();
  else
    send(
      "application/json",
      JSON.stringify(await admin("POST", "/tokens", { topic: TOPIC, key: "mine", expires_in: 6 })),
    );
});
await once(site.listen(0, "127.0.0.1"), "listening");
const origin = `http://127.0.0.1:${site.address().port}`;
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});
after(async () => {
  await browser.close();
  site.close();
  rmSync(project, { recursive: true });
});

// The user is new, and takes a moment to reach each gateway.
for (const url of urls) await until(() => adminAt(url)("GET", "/topics").then(Boolean, () => false));
await admin("POST", "~/topics", { topic_name: TOPIC, partitions_count: 1 });
const producer = new Taffrail(urls, { token: (await admin("POST", "~/api-keys", {})).key, timeoutMs: 60_000 });

async function open(page) {
  const tab = await browser.newPage();
  await tab.goto(origin + page);
  return tab;
}

/** Runs in both Node.js and the browser. */
async function follow({ module, gateways, tokenUrl, topic }) {
  const client = await import(module);
  const state = (globalThis.state = { values: [], retries: [], isLive: false, stop: new AbortController() });
  const token = async () => (await fetch(tokenUrl)).json();
  const taffrail = new client.Taffrail(gateways, {
    token,
    onRetry: (error) => state.retries.push(`${error.name}: ${error.message}`),
  });
  const records = taffrail.subscribe(topic, { signal: state.stop.signal, onCaughtUp: () => (state.isLive = true) });
  state.done = (async () => {
    for await (const record of records) state.values.push(record.value);
  })();
}

it("has type declarations that work without the types of Node.js", () => {
  writeFileSync(
    join(project, "typed.ts"),
    `import { Taffrail, type TopicRecord } from "@taffrail/client";
     for await (const record of new Taffrail("").subscribe<{ total: number }>("t")) {
       const checked: [number, TopicRecord] = [record.value.total, record];
       // @ts-expect-error An offset can be a bigint.
       const offset: number = record.offset;
     }`,
  );
  const options = ["--strict", "--noEmit", "--module", "nodenext", "--target", "es2022", "typed.ts"];
  execFileSync(process.execPath, [path("../../../web-ui/node_modules/typescript/bin/tsc"), ...options], {
    cwd: project,
    stdio: "inherit",
  });
});

it("delivers every record once and in order", { timeout: 240_000 }, async (test) => {
  const settings = { gateways: urls, tokenUrl: `${origin}/token`, topic: TOPIC };
  const tab = await open("/");
  await tab.evaluate(follow, { ...settings, module: "/packed.js" });
  await follow({ ...settings, module: pathToFileURL(join(project, "main.js")).href });
  test.after(() => globalThis.state.stop.abort());
  const inBoth = async (read) => [read(), await tab.evaluate(read)];
  const untilBoth = (condition) => until(async () => (await inBoth(condition)).every(Boolean));
  await untilBoth(() => globalThis.state.isLive);

  let written = 0;
  async function writeUpTo(end) {
    for (; written < end; written += 50) {
      const calls = range(50, written).map((value) => producer.produce(TOPIC, { key: "mine", value }));
      await Promise.all([...calls, producer.produce(TOPIC, { key: "other", value: -1 })]);
    }
  }
  await writeUpTo(2_000);
  await Promise.all([writeUpTo(6_000), promisify(exec)(process.env.TAFFRAIL_KILL)]);
  await untilBoth(() => globalThis.state.values.length >= 6_000);
  issuesTokens = false;
  await writeUpTo(7_000);
  await untilBoth(() =>
    globalThis.state.retries.some((error) => error.startsWith("AuthenticationError: the token expired")),
  );
  await writeUpTo(8_000);
  issuesTokens = true;
  await writeUpTo(RECORDS);
  await producer.produce(TOPIC, { key: "mine", value: "end" });
  await untilBoth(() => globalThis.state.values.at(-1) === "end");

  for (const values of await inBoth(() => globalThis.state.values))
    assert.deepEqual(values, [...range(RECORDS), "end"]);
  for (const retries of await inBoth(() => globalThis.state.retries))
    assert.ok(
      retries.some((error) => error.includes(`${urls[0]}/ closed with code 1006`)),
      retries.join("\n"),
    );
  await tab.close();
});

it("needs five lines for a live page", async () => {
  assert.ok(livePage.trim().split("\n").length <= 5);
  const tab = await open("/live");
  await until(async () => {
    await producer.produce(TOPIC, { key: "mine", value: "<b>tea</b>" });
    return (await tab.textContent("body")).includes("<b>tea</b>");
  });
});

it("works with a plain EventSource, and tells a plain WebSocket that its token has expired", async () => {
  const tab = await open("/");
  const { token } = await admin("POST", "/tokens", { topic: TOPIC, key: "mine", expires_in: 4 });
  const results = await tab.evaluate(
    async ([gateway, bearer]) => {
      const next = (target, type) => new Promise((resolve) => target.addEventListener(type, resolve));
      const events = new EventSource(`${gateway}/sse?from=earliest&access_token=${bearer}`);
      const record = await next(events, "record");
      events.close();
      const protocols = [
        "json.v1.taffrail.io",
        `base64url.bearer.authorization.taffrail.io.${btoa(bearer).replaceAll("=", "")}`,
      ];
      const closed = () => next(new WebSocket(`${gateway.replace("http", "ws")}/ws`, protocols), "close");
      return [
        JSON.parse(record.data).value,
        ...[await closed(), await closed()].map(({ code, reason }) => `${code} ${reason.slice(0, 17)}`),
      ];
    },
    [`${urls[1]}/topics/${TOPIC}`, token],
  );
  assert.deepEqual(results, [0, "4401 the token expired", "4401 the token expired"]);
});
