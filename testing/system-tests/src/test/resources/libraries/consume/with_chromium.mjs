import { once } from "node:events";
import { chromium } from "playwright-core";

const [url, rate, count] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
const page = await browser.newPage({ ignoreHTTPSErrors: true });
await page.goto(url.replace("ws", "http").replace(/\/topics\/.*/, "/v3/clusters"));
await page.evaluate(
  ([url, rate, count]) =>
    new Promise((resolve, reject) => {
      const socket = (globalThis.socket = new WebSocket(url));
      // A page cannot block, so its records wait in a chain of promises.
      let done = Promise.resolve();
      let startMs;
      let received = 0;
      socket.onclose = ({ code }) => reject(new Error(`closed with ${code}`));
      socket.onmessage = ({ data }) => {
        const frame = JSON.parse(data);
        if (frame.type === "assigned") return void (startMs = performance.now());
        if (frame.offset !== received++) reject(new Error(`unexpected ${data}`));
        if (received > count) return;
        done = done.then(() => {
          const aheadMs = startMs + (1000 * (frame.offset + 1)) / rate - performance.now();
          return aheadMs > 5 && new Promise((wake) => setTimeout(wake, aheadMs));
        });
        if (received === Number(count)) void done.then(resolve);
      };
    }),
  [url, rate, count],
);
console.log("processed");
await once(process.stdin, "data");
await page.evaluate(() => new Promise((resolve) => ((socket.onclose = () => resolve()), socket.close(1000))));
await browser.close();
