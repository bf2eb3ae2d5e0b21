// Opens 200 event streams and a WebSocket in Chromium, posts a record, and prints how many received it.
import { chromium } from "playwright-core";

const [url, topic] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
const page = await browser.newPage({ ignoreHTTPSErrors: true });
await page.goto(`${url}/v3/clusters`);
const result = await page.evaluate(async (base) => {
  const next = (source, type) => new Promise((resolve) => source.addEventListener(type, resolve));
  const post = async () => (await fetch(`${base}/records`, { method: "POST", body: "1" })).status;
  const sources = Array.from({ length: 200 }, () => new EventSource(`${base}/sse`));
  const socket = new WebSocket(`${base.replace("http", "ws")}/ws?from=earliest`);
  await Promise.all([socket, ...sources].map((source) => next(source, "open")));
  const received = Promise.all([next(socket, "message"), ...sources.map((source) => next(source, "record"))]);
  const status = await post();
  const { length } = await received;
  sources.forEach((source) => source.close());
  return [performance.getEntriesByType("navigation")[0].nextHopProtocol, status, length, await post()];
}, `${url}/topics/${topic}`);
await browser.close();
console.log(...result);
