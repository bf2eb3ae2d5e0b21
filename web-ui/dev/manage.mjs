// Uses only the dashboard to create, copy, change, empty, export and import topics, to import CSV, to create a queue, a
// webhook and an inbound endpoint, and to change a broker setting: `node dev/manage.mjs --url http://localhost:8080`. The cluster must have no
// topics, and allow webhooks to http://127.0.0.1:*. Exits with status 1 and a screenshot if a step fails, or if axe
// finds a violation.
import { createHmac } from "node:crypto";
import { once } from "node:events";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { chromium } from "playwright-core";
import { check } from "./scenarios.mjs";
import { chooseFromMenu } from "./menu.mjs";

const WAIT_MS = 30_000;
const at = process.argv.indexOf("--url");
const url = at < 0 ? "http://localhost:8080" : process.argv[at + 1];
const file = join(tmpdir(), `topics-${process.pid}.json`);
const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core"), "utf8");
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});
const context = await browser.newContext({
  viewport: { width: 1440, height: 900 },
  bypassCSP: true,
  reducedMotion: "reduce",
  acceptDownloads: true,
  permissions: ["clipboard-read", "clipboard-write"],
});
context.setDefaultTimeout(WAIT_MS);
const page = await context.newPage();
const errors = [];
page.on("pageerror", (error) => errors.push(error.message));
const dialog = () => page.getByRole("dialog");
const button = (name) => page.getByRole("button", { name, exact: true });

async function isAccessible(what) {
  await page.evaluate(axeSource);
  const { violations } = await page.evaluate(() => globalThis.axe.run({ resultTypes: ["violations"] }));
  if (violations.length > 0)
    throw new Error(
      `${what}: ${violations.map(({ id, nodes }) => `${id} at ${nodes[0].target.join(" ")}`).join("; ")}`,
    );
}

/** Selects a file on the open page, and waits for the server's validation result. */
async function choose(content) {
  writeFileSync(file, content);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), dialog().getByLabel(/^File/).click()]);
  await chooser.setFiles(file);
}

const STEPS = {
  "a topic is created with a setting": async () => {
    await page.goto(`${url}/ui/topics`);
    await button("Create topic").click();
    await dialog().getByLabel(/^Name/).fill("orders");
    await dialog()
      .getByLabel(/^Partitions/)
      .fill("2");
    await dialog()
      .getByLabel(/^Settings/)
      .fill("retention.ms=86400000");
    await isAccessible("the dialog that creates a topic");
    await dialog().getByRole("button", { name: "Create topic" }).click();
    await page.waitForURL("**/topics/orders/records");
  },
  "another one gets its partitions and settings": async () => {
    await chooseFromMenu(page, "Actions", "Create similar");
    await dialog().getByLabel(/^Name/).fill("orders-copy");
    await page.waitForFunction(
      () => document.querySelector("[role=dialog] textarea")?.value === "retention.ms=86400000",
    );
    await dialog().getByRole("button", { name: "Create topic" }).click();
    await page.waitForURL("**/topics/orders-copy/records");
    await page.getByText("2 partitions, 1 replica each").waitFor();
  },
  "the create dialog copies one by its name too": async () => {
    await page.goto(`${url}/ui/topics`);
    await button("Create topic").click();
    await dialog()
      .getByLabel(/^Like topic/)
      .fill("orders");
    await page.waitForFunction(
      () => document.querySelector("[role=dialog] textarea")?.value === "retention.ms=86400000",
    );
    await dialog().getByRole("button", { name: "Cancel" }).click();
  },
  "Enter in the palette opens the only result": async () => {
    await page.keyboard.press("Control+k");
    await page.getByPlaceholder(/Search pages/).waitFor();
    await page.keyboard.type("orders-c");
    await page.keyboard.press("Enter");
    await page.waitForURL("**/topics/orders-copy/records");
  },
  "records are counted, and exactly those are deleted": async () => {
    await button("Produce").click();
    await dialog().getByRole("textbox", { name: "Value" }).fill("one");
    await dialog().getByRole("button", { name: "Send" }).click();
    await dialog()
      .getByText(/committed after/)
      .first()
      .waitFor();
    await page.keyboard.press("Escape");
    await chooseFromMenu(page, "Actions", "Delete records");
    await dialog().getByText("This deletes 1 record").waitFor();
    await isAccessible("the dialog that deletes records");
    await dialog().getByRole("button", { name: "Delete 1 record" }).click();
    await dialog().waitFor({ state: "detached" });
    await chooseFromMenu(page, "Actions", "Delete records");
    await dialog().getByText("No records to delete").waitFor();
    await page.keyboard.press("Escape");
  },
  "all topics are exported": async () => {
    await page.goto(`${url}/ui/topics`);
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("link", { name: "Export" }).click(),
    ]);
    await download.saveAs(file);
    const names = JSON.parse(readFileSync(file, "utf8")).topics.map((topic) => topic.name);
    if (names.join() !== "orders,orders-copy") throw new Error(`the file has ${names}`);
  },
  "a file that was edited by hand is refused with its line": async () => {
    const exported = readFileSync(file, "utf8");
    await button("Import").click();
    await choose(exported.replace('"partitions": 2', '"partitions": 1').replaceAll("\n", "\r\n"));
    await dialog()
      .getByText(/^line 5: Topic orders has 2 partitions and cannot be reduced to 1/)
      .waitFor();
    await choose(
      `\ufeff${exported.replace('"partitions": 2', '"partitions": 5').replace('"orders-copy"', '"orders-new"')}`,
    );
    await dialog().getByRole("list", { name: "Changes" }).getByText("orders-new").waitFor();
  },
  "what an import changes is shown first, and then done": async () => {
    await dialog().getByText("Topics: 1 new, 1 changed").waitFor();
    await isAccessible("the dialog that imports topics");
    await dialog().getByRole("button", { name: "Import 2 topics" }).click();
    await dialog().waitFor({ state: "detached" });
    await page.getByRole("link", { name: "orders-new" }).click();
    await page.getByText("2 partitions, 1 replica each").waitFor();
    await page.goto(`${url}/ui/topics/orders/partitions`);
    await page.getByText("5 partitions, 1 replica each").waitFor();
    await isAccessible("the page of a topic");
  },
  "a CSV file in Windows-1252 is previewed with its types, and imported with the suggested schema": async () => {
    await chooseFromMenu(page, "Actions", "Import CSV");
    await dialog().getByText("Retention deletes these records 1 d after the import").waitFor();
    await choose("city;amount\nOslo\n");
    await dialog()
      .getByRole("alert")
      .getByText(/line 2/i)
      .waitFor();
    await choose(Buffer.from("city;amount;day\r\nZürich;1.250,50;25.12.2026\r\nOslo;9,99;\r\n", "latin1"));
    await dialog()
      .getByRole("alert")
      .getByText(/not valid UTF-8.*select its encoding above/)
      .waitFor();
    await dialog().getByLabel("Encoding").selectOption("windows-1252");
    await dialog().getByLabel("Key column").fill("city");
    await dialog().getByRole("row", { name: "day date or null" }).waitFor();
    await dialog()
      .getByRole("row", { name: '2 Zürich {"city":"Zürich","amount":1250.50,"day":"2026-12-25"}' })
      .waitFor();
    await dialog()
      .getByText(/^Suggested schema/)
      .click();
    await isAccessible("the dialog that imports CSV");
    await button("Register schema").click();
    await button("Register").click();
    await dialog().getByText("The schema orders-value determines the types").waitFor();
    await button("Import 2 records").click();
    await page.waitForURL("**/topics/orders/records");
    await page.locator("main b").getByText("2 records", { exact: true }).waitFor();
  },
  "a date is shown as a date, and copied and exported as it is stored": async () => {
    await page.getByRole("table", { name: "Records" }).getByText('"day":"2026-12-25"').click();
    const value = page.getByRole("region", { name: "Value" });
    await value.getByText('"day": "2026-12-25"').waitFor();
    await value.getByRole("button", { name: "Copy" }).click();
    await value.getByText("Copied").waitFor();
    const [download] = await Promise.all([page.waitForEvent("download"), chooseFromMenu(page, "Export", "Save CSV")]);
    for (const kept of [
      await page.evaluate(() => navigator.clipboard.readText()),
      readFileSync(await download.path(), "utf8"),
    ])
      check(/day"+:20812/.test(kept), `the stored date is not in ${kept}`);
    await button("Produce again").click();
    check(/"day": ?20812/.test(await dialog().locator("textarea").inputValue()), "the stored date is not in the form");
    await page.goto(`${url}/ui/topics/orders/records?filter=2026-12-25`);
    await page.getByText("This topic stores dates and times as numbers").waitFor();
  },
  "a queue is created at the end of its topic, and its name cannot be used again": async () => {
    await page.goto(`${url}/ui/queues`);
    const fill = async () => {
      await button("Create queue").click();
      await dialog()
        .getByLabel(/^Topic/)
        .fill("orders");
      await dialog()
        .getByLabel(/^Group/)
        .fill("packers");
    };
    await fill();
    await dialog()
      .getByLabel(/^Settings/)
      .fill("share.ordering=sideways");
    await dialog().getByRole("alert").getByText("sideways").waitFor();
    await isAccessible("the dialog that creates a queue");
    await dialog()
      .getByLabel(/^Settings/)
      .fill("share.ordering=key");
    await dialog().getByRole("combobox", { name: "Start at" }).selectOption("latest");
    await dialog().getByRole("button", { name: "Create queue" }).click();
    await page.getByRole("row", { name: /^packers orders \D+ 0 0 / }).waitFor();
    await fill();
    await dialog().getByText("Group packers already has a queue on orders").waitFor();
  },
  "a webhook is created, and the secret that is shown once verifies its requests": async () => {
    const requests = [];
    const endpoint = createServer(async (request, response) => {
      requests.push({ headers: request.headers, body: await text(request) });
      response.end();
      endpoint.emit("delivered");
    });
    await once(endpoint.listen(0, "127.0.0.1").unref(), "listening");
    await page.goto(`${url}/ui/webhooks`);
    await button("Create webhook").click();
    await dialog()
      .getByLabel(/^Topic/)
      .fill("orders");
    await dialog().getByLabel(/^Name/).fill("billing");
    await dialog().getByLabel(/^URL/).fill("https://127.0.0.1/orders");
    await dialog().getByRole("alert").getByText("webhook-targets").waitFor();
    await dialog().getByLabel(/^URL/).fill(`http://127.0.0.1:${endpoint.address().port}/orders`);
    await dialog().getByRole("button", { name: "Create webhook" }).click();
    const shown = page.getByRole("dialog", { name: "Signing secret of billing" });
    await shown.getByRole("button", { name: "Copy" }).click();
    await shown.getByText("Copied").waitFor();
    const secret = await page.evaluate(() => navigator.clipboard.readText());
    if (requests.length === 0) await once(endpoint, "delivered", { signal: AbortSignal.timeout(WAIT_MS) });
    const [{ headers, body }] = requests;
    const signature = createHmac("sha256", Buffer.from(secret.replace("whsec_", ""), "base64"))
      .update(`${headers["webhook-id"]}.${headers["webhook-timestamp"]}.${body}`)
      .digest("base64");
    check(headers["webhook-signature"] === `v1,${signature}`, "the copied secret does not verify the request");
    await button("Close").click();
    await page.getByRole("row", { name: /^billing orders/ }).waitFor();
    check(!(await page.content()).includes(secret), "the secret is still on the page");
    endpoint.closeAllConnections();
  },
  "an inbound endpoint is created, and shows why a delivery failed": async () => {
    await page.goto(`${url}/ui/inbound`);
    await button("Create endpoint").click();
    await dialog()
      .getByLabel(/^Topic/)
      .fill("pushes");
    await dialog().getByLabel(/^Name/).fill("pushes");
    await isAccessible("the dialog that creates an inbound endpoint");
    await dialog().getByRole("button", { name: "Create endpoint" }).click();
    const shown = page.getByRole("dialog", { name: "Sender settings of pushes" });
    const target = await shown.getByLabel("URL", { exact: true }).innerText();
    const secret = await shown.getByLabel("Secret", { exact: true }).innerText();
    await button("Close").click();
    const deliver = (key) =>
      fetch(target, {
        method: "POST",
        body: "{}",
        headers: {
          "X-Hub-Signature-256": `sha256=${createHmac("sha256", key).update("{}").digest("hex")}`,
          "X-GitHub-Event": "<b>push</b>",
        },
      });
    await Promise.all([deliver(secret), deliver("wrong")]);
    await page.getByRole("row", { name: /200 stored <b>push<\/b>/ }).waitFor();
    await page.getByRole("row", { name: /401 unauthorized.*does not match/ }).waitFor();
    await isAccessible("an inbound endpoint");
    check(!(await page.content()).includes(secret), "the secret is still on the page");
  },
  "a setting of all brokers is changed, and reset": async () => {
    await page.getByRole("navigation", { name: "Pages" }).getByRole("link", { name: "Settings" }).click();
    await page.getByRole("searchbox", { name: "Search settings" }).fill("num.partitions");
    await button("Change num.partitions").click();
    await dialog()
      .getByLabel(/^Value/)
      .fill("4");
    await isAccessible("the dialog that changes a setting");
    await dialog().getByRole("button", { name: "Set", exact: true }).click();
    await page.getByRole("row", { name: /num\.partitions 4 .*all brokers/ }).waitFor();
    await isAccessible("the settings of brokers");
    await button("Change num.partitions").click();
    await dialog()
      .getByLabel(/Reset to default/)
      .check();
    await dialog().getByRole("button", { name: "Reset", exact: true }).click();
    await page.getByRole("row", { name: /num\.partitions 1 .*default/ }).waitFor();
  },
  "one broker gets a value of its own": async () => {
    await page.getByLabel("Broker", { exact: true }).selectOption({ index: 1 });
    await button("Change num.partitions").click();
    await dialog()
      .getByLabel(/^Value/)
      .fill("3");
    await dialog().getByRole("button", { name: "Set", exact: true }).click();
    await page.getByRole("row", { name: /num\.partitions 3 .*broker \(dynamic\)/ }).waitFor();
  },
  "a webhook's failing record is moved to its dead letters": async () => {
    const endpoint = createServer((_request, response) => response.writeHead(500).end());
    await once(endpoint.listen(0, "127.0.0.1").unref(), "listening");
    await fetch(`${url}/topics/crashes/records`, { method: "POST", body: "poison" });
    await fetch(`${url}/topics/crashes/webhooks/out`, {
      method: "PUT",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({
        url: `http://127.0.0.1:${endpoint.address().port}/`,
        configs: { "share.auto.offset.reset": "earliest" },
      }),
    });
    await page.goto(`${url}/ui/webhooks`);
    await page.getByRole("row", { name: /^out crashes/ }).click();
    await button("Skip record").click();
    await button("Move to dead letters").click();
    await dialog().waitFor({ state: "detached" });
    await button("Skip record").waitFor({ state: "detached" });
    await button("Dead letters").click();
    await dialog()
      .getByRole("button", { name: /^Resend/ })
      .waitFor();
  },
  "a topic's first record is in the top third of the window": async () => {
    await page.goto(`${url}/ui/topics/crashes`);
    const { y, height } = await page.getByRole("row", { name: /poison/ }).boundingBox();
    check(y + height <= 300, `it ends at ${y + height} px`);
  },
  "a page links to the manual, whose search leads to a section": async () => {
    await page.getByRole("link", { name: "Manual" }).click();
    await page.waitForURL("**/manual/guides/dashboard.html#read-and-copy-records");
    await page.getByRole("searchbox").fill("full disk");
    await page.getByRole("link", { name: "Recover brokers and partitions › Full disk" }).click();
    await page.getByRole("heading", { name: "Full disk" }).waitFor();
    await isAccessible("the manual");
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
  await page.screenshot({ path: "target/manage-failed.png" }).catch(() => undefined);
  console.error(`✕ ${step}: ${failure.message}\n${errors.join("\n")}\nthe page is in target/manage-failed.png`);
  process.exitCode = 1;
} finally {
  rmSync(file, { force: true });
  await browser.close();
}
