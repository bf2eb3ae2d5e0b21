// node dev/eventSource.mjs TOPIC URL…: runs the proxy guide's program in Chromium for each URL, until standard input ends.
// Prints each value, and "closed" when the browser first gives up on an EventSource.
import { readFile } from "node:fs/promises";
import { text } from "node:stream/consumers";
import { chromium } from "playwright-core";

const [topic, ...urls] = process.argv.slice(2);
const guide = await readFile(new URL("../../docs/guides/reverse-proxy.md", import.meta.url), "utf8");
const program = guide.split("```js\n")[1].split("```")[0];
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });

async function open(url) {
  const page = await browser.newPage();
  await page.exposeFunction("report", (event) => console.log(url, event));
  await page.goto(`${url}/v3/clusters`);
  await page.evaluate(() => {
    let closes = 0;
    globalThis.EventSource = class extends EventSource {
      constructor(stream) {
        super(stream);
        this.addEventListener("error", () => {
          if (this.readyState === EventSource.CLOSED && closes++ === 0) globalThis.report("closed");
        });
      }
    };
  });
  const stream = `${url}/topics/${topic}/sse?from=earliest`;
  await page.evaluate(`{ ${program} follow(new URL("${stream}"), ({ value }) => report(value)); }`);
}

await Promise.all(urls.map(open));
await text(process.stdin);
await browser.close();
