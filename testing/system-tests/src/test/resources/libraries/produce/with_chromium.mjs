import { chromium } from "playwright-core";

const [url, path] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });
const page = await browser.newPage({ ignoreHTTPSErrors: true });
await page.goto(url.replace("ws", "http").replace(/\/topics\/.*/, "/v3/clusters"));
await page.setContent('<input type="file">');
await page.setInputFiles("input", path);
const stored = await page.evaluate(async (url) => {
  const lines = (await document.querySelector("input").files[0].text()).trimEnd().split("\n");
  const socket = new WebSocket(url);
  let stored = 0;
  socket.onopen = () => lines.forEach((line) => socket.send(line));
  return new Promise((resolve, reject) => {
    socket.onclose = ({ code }) => reject(new Error(`closed with ${code}`));
    socket.onmessage = ({ data }) => {
      if (!data.includes('"offset"')) reject(new Error(data));
      if (++stored === lines.length) resolve(stored);
    };
  });
}, url);
await browser.close();
console.log("stored", stored);
