// Chromium sends a stream only over HTTP/2. With HTTP/1.1, the page sends batches of known length.
import { chromium } from "playwright-core";

const [url, path] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
const page = await browser.newPage({ ignoreHTTPSErrors: true });
await page.goto(url.replace(/\/topics\/.*/, "/v3/clusters"));
await page.setContent('<input type="file">');
await page.setInputFiles("input", path);
const [text, status] = await page.evaluate(async (url) => {
  const [file] = document.querySelector("input").files;
  const bodies = [];
  if (performance.getEntriesByType("navigation")[0].nextHopProtocol === "h2") {
    bodies.push(file.stream());
  } else {
    const lines = (await file.text()).trimEnd().split("\n");
    while (lines.length > 0) bodies.push(lines.splice(0, 50_000).join("\n"));
  }
  let text = "";
  for (const body of bodies) {
    const response = await fetch(url, { method: "POST", headers: { "Content-Type": "application/x-ndjson" }, body, duplex: "half" });
    text += await response.text();
    if (response.status !== 200) return [text, response.status];
  }
  return [text, 200];
}, url);
await browser.close();
console.log(text, status);
process.exitCode = status === 200 ? 0 : 1;
