// Tours the dashboard as a new user would, against the mock or a real gateway: `npm run walk -- --url
// http://localhost:8080`. Each step waits for its expected content. The first that fails exits with status 1 and a
// screenshot.
import { chromium } from "playwright-core";
import { chooseFromMenu } from "./menu.mjs";

const WAIT_MS = 15_000;
const at = process.argv.indexOf("--url");
const url = at < 0 ? "http://localhost:8099" : process.argv[at + 1];
const topic = `walk-${Date.now().toString(36)}`;
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});
const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
context.setDefaultTimeout(WAIT_MS);
const page = await context.newPage();
const errors = [];
page.on("pageerror", (error) => errors.push(error.message));
const seen = (text, options = {}) => page.getByText(text, options).first().waitFor();

const STEPS = {
  "the root leads to the overview, which says how the cluster is": async () => {
    await page.goto(url);
    await page.waitForURL("**/ui/");
    await page.getByRole("heading", { level: 1 }).waitFor();
  },
  "the connection is live": () => page.getByText(/^live, /).waitFor(),
  "the playground makes a topic with its first record, and sees the record arrive": async () => {
    await page.keyboard.press("g");
    await page.keyboard.press("p");
    await page.getByRole("textbox", { name: "Topic" }).fill(topic);
    await page.getByRole("textbox", { name: "Topic" }).press("Enter");
    await page.waitForURL(`**/ui/playground?topic=${topic}`);
    await page.getByRole("textbox", { name: "Value", exact: true }).fill('{"step":"sent by hand"}');
    await page.getByRole("button", { name: "Send" }).click();
    await seen(/partition 0, offset 0: committed/);
    await page
      .getByRole("list", { name: `records of ${topic}` })
      .getByText("sent by hand")
      .waitFor();
  },
  "the palette finds the topic": async () => {
    await page.keyboard.press("Control+k");
    await page.getByPlaceholder(/Search pages/).fill(topic);
    await page.getByRole("option", { name: topic }).waitFor();
    await page.getByRole("option", { name: topic }).click();
    await page.waitForURL(`**/ui/topics/${topic}/records`);
  },
  "the record stands in the topic, and opens": async () => {
    await page.getByRole("row").nth(1).click();
    await page.getByRole("complementary", { name: "Record" }).getByText('"step": "sent by hand"').waitFor();
  },
  "another record is traced until it is acknowledged": async () => {
    await chooseFromMenu(page, "Actions", "Trace a record");
    await page.waitForURL(`**/ui/follow?topic=${topic}`);
    await page.getByRole("button", { name: "Send and trace" }).click();
    await page.getByRole("row", { name: /received the response/ }).waitFor();
    await page.getByRole("link", { name: "Open record" }).click();
    await page.getByRole("row").filter({ hasText: "traced from the dashboard" }).waitFor();
  },
  "an address with all that was chosen is the same page after a reload": async () => {
    await page.goto(`${url}/ui/topics/${topic}/records?from=earliest&as=hex`);
    await page.locator("main option:checked", { hasText: "Bytes" }).waitFor({ state: "attached" });
    await seen(/7b 22 73 74 65 70|7B 22/);
  },
  "a setting is changed after it was said what will happen": async () => {
    await page.getByRole("link", { name: "Config" }).click();
    await page.getByRole("button", { name: "Change retention.ms" }).click();
    await page.getByRole("dialog").getByLabel("Value").fill("86400000");
    await page.getByRole("dialog").getByText("1 d").first().waitFor();
    await page.getByRole("button", { name: "Set" }).click();
    await seen("this topic");
  },
  "the topic is deleted once its name was typed": async () => {
    await chooseFromMenu(page, "Actions", "Delete topic");
    const button = page.getByRole("dialog").getByRole("button", { name: "Delete topic" });
    if (await button.isEnabled()) throw new Error("the topic could be deleted by one press");
    await page.getByLabel(/Type the topic name/).fill(topic);
    await button.click();
    await page.waitForURL("**/ui/topics");
  },
  "nothing was thrown on the way": () => {
    if (errors.length > 0) throw new Error(errors.join("; "));
  },
};

let step = "";
try {
  for (step of Object.keys(STEPS)) {
    await STEPS[step]();
    console.log(`✓ ${step}`);
  }
} catch (failure) {
  await page.screenshot({ path: "target/walk-failed.png" }).catch(() => undefined);
  console.error(`✕ ${step}: ${failure.message}\n${errors.join("\n")}\nthe page is in target/walk-failed.png`);
  process.exitCode = 1;
} finally {
  await browser.close();
}
