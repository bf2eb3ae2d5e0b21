// node dev/eventSource.mjs URL TOPIC: prints the values that an EventSource in Chromium receives, until standard input ends.
import { text } from "node:stream/consumers";
import { chromium } from "playwright-core";

const [url, topic] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
const page = await browser.newPage();
await page.exposeFunction("report", console.log);
await page.goto(`${url}/v3/clusters`);
await page.evaluate((stream) => {
  const source = new EventSource(stream);
  source.addEventListener("record", ({ data }) => globalThis.report(JSON.parse(data).value));
  source.addEventListener(
    "error",
    () => source.readyState === EventSource.CLOSED && globalThis.report("closed permanently"),
  );
}, `${url}/topics/${topic}/sse?from=earliest`);
await text(process.stdin);
await browser.close();
