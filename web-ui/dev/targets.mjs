// Takes webhooks, targets and queues through creation, a mistake, its repair and deletion in a browser at 1280 × 800:
// `node dev/targets.mjs --url http://localhost:8080 [--only words] [--shots DIRECTORY]`. The node must allow webhooks to
// http://127.0.0.1:*. Exits with status 1 if a scenario fails.
import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { apiOf, until } from "./confirmations.mjs";
import { chooseFromMenu } from "./menu.mjs";
import { check, keepAll, option } from "./scenarios.mjs";

const LAPTOP = { viewport: { width: 1280, height: 800 } };
const TARGETS = 20_000;
const WRITERS = 32;
const LONG_KEY = ` ../zoë & söhne/客户 50%+?#.${"long".repeat(240)}😀 `;
const url = option("url", "http://localhost:8080");
const shots = option("shots");
const api = apiOf(url);

/** Requests by path. The paths in `statuses` get that status instead of 200. */
const requests = new Map();
const statuses = new Map();
const receiver = createServer(async (request, response) => {
  const { pathname } = new URL(request.url, "http://localhost");
  const received = { url: request.url, headers: request.headers, body: await text(request) };
  if (!statuses.has(pathname)) requests.set(pathname, [...(requests.get(pathname) ?? []), received]);
  response.writeHead(statuses.get(pathname) ?? 200).end();
});
await once(receiver.listen(0, "127.0.0.1"), "listening");
const origin = `http://127.0.0.1:${receiver.address().port}`;

async function request(path, number) {
  await until(`request ${number} to ${path}`, () => requests.get(path)?.length >= number);
  return requests.get(path)[number - 1];
}

function isSigned({ headers, body }, secret) {
  const signature = createHmac("sha256", Buffer.from(secret.replace("whsec_", ""), "base64"))
    .update(`${headers["webhook-id"]}.${headers["webhook-timestamp"]}.${body}`)
    .digest("base64");
  return headers["webhook-signature"].split(" ").includes(`v1,${signature}`);
}

let topics = 0;
async function newTopic() {
  const topic = `t${Date.now().toString(36)}-${topics++}`;
  await api("POST", "/v3/clusters/local/topics", { topic_name: topic, partitions_count: 1 });
  return { topic, produce: (key, value) => api("POST", `/topics/${topic}/records?mode=record`, { key, value }) };
}

const dialog = (page) => page.getByRole("dialog").last();
const press = (within, name) => within.getByRole("button", { name, exact: true }).first().click();
const seen = (within, words) => within.getByText(words).first().waitFor();
const choose = (page, name, value) => dialog(page).getByRole("combobox", { name }).selectOption(value);

async function fill(page, fields) {
  for (const [label, typed] of Object.entries(fields))
    await dialog(page)
      .getByLabel(new RegExp(`^${label}`))
      .fill(typed);
}

/** Confirms a dialog, and waits until it has closed. */
async function confirm(page, name) {
  const button = await dialog(page)
    .getByRole("button", { name, exact: true })
    .and(page.locator("[data-action]"))
    .elementHandle();
  await button.click();
  await button.waitForElementState("hidden");
}

async function takeSecret(page) {
  const secret = await page.getByLabel("Signing secret", { exact: true }).innerText();
  await page.mouse.click(5, 5);
  await press(dialog(page), "Close");
  await dialog(page).waitFor({ state: "detached" });
  check(!(await page.content()).includes(secret), "the secret is still on the page");
  return secret;
}

/** Fails if the page, a table or a dialog would have to be scrolled sideways. */
async function fits(page, name) {
  if (shots !== undefined) await page.screenshot({ path: `${shots}/${name}.png` });
  const wide = await page
    .locator("html, main, [role=region], [role=dialog], [role=dialog] > div")
    .evaluateAll((all) =>
      all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.ariaLabel ?? each.tagName),
    );
  check(wide.length === 0, `too wide in ${name}: ${wide}`);
}

async function lookUp(page, offset, sentence) {
  if ((await page.getByRole("dialog").count()) === 0) await press(page, "Look up record");
  await fill(page, { Offset: String(offset) });
  await seen(dialog(page), sentence);
}

const PROMISES = {
  "a webhook sends filtered values with a secret header, which a change keeps": async (open) => {
    const { topic, produce } = await newTopic();
    const page = await open("/webhooks", LAPTOP);
    await press(page, "Create webhook");
    await fill(page, {
      Topic: topic,
      Name: "search",
      URL: `${origin}/index?id={key}&${"long=".repeat(40)}`,
      Filter: "/status=paid",
    });
    await fill(page, { Headers: "Host: example.com" });
    await dialog(page).getByRole("alert").getByText(/host/i).waitFor();
    await fits(page, "mistake");
    await fill(page, { Headers: "Authorization: Bearer s3cret", "Rate limit": "none" });
    await seen(page, "Enter a number above 0");
    await fill(page, { "Rate limit": "50" });
    await choose(page, "Body", "value");
    await page.mouse.click(5, 5);
    await fits(page, "create-webhook");
    await confirm(page, "Create webhook");
    const secret = await takeSecret(page);
    await produce("a", { status: "open" });
    await produce("a", { status: "paid" });
    const first = await request("/index", 1);
    check(
      first.body === '{"status":"paid"}' && first.url.includes("id=a&") && isSigned(first, secret),
      JSON.stringify(first),
    );
    for (const words of ["/status=paid", "50/s", "Only the value", "Authorization"]) await seen(page, words);
    await fits(page, "webhook");

    await press(page, "Change");
    await fill(page, { URL: `${origin}/moved`, Filter: "", "Rate limit": "" });
    await fits(page, "change-webhook");
    check(!(await page.content()).includes("s3cret"), "the header's value is on the page");
    await confirm(page, "Save");
    await page.getByText("/status=paid").waitFor({ state: "detached" });
    await press(page, "Send test");
    check((await request("/moved", 1)).headers.authorization === "Bearer s3cret", "the change dropped the header");

    await lookUp(page, 0, "it did not match the filter");
    await lookUp(page, 9, /offset 9/);
    await lookUp(page, 1, /^Delivered/);
    await seen(page, "It was delivered.");
    await fits(page, "look-up");
    await press(dialog(page), "Send again");
    await confirm(page, "Send again");
    await seen(page, "The record was queued again.");
    check((await request("/moved", 2)).body === first.body, "another record was sent again");
    await press(dialog(page), "Close");

    await chooseFromMenu(page, "Actions", "Send again since …");
    await fill(page, { Since: "1h" });
    await page.locator("[data-action]:enabled").waitFor();
    await fits(page, "replay");
    await confirm(page, "Send again");
    await seen(page, /are queued again/);
    check((await request("/moved", 3)).body === '{"status":"open"}', "the replay did not start at the first record");

    await chooseFromMenu(page, "Actions", "Delete webhook");
    await confirm(page, "Delete webhook");
    await page.getByRole("row", { name: new RegExp(topic) }).waitFor({ state: "detached" });
  },

  "a target with an awkward key fails, is repaired, catches up and is deleted": async (open) => {
    const { topic, produce } = await newTopic();
    const page = await open("/webhooks", LAPTOP);
    await press(page, "Create webhook");
    await fill(page, { Topic: topic, Name: "customers" });
    await choose(page, "Send to", "targets");
    await confirm(page, "Create webhook");
    await seen(page, "No targets yet");

    statuses.set("/typo", 500);
    await press(page, "Create target");
    await fill(page, { Key: LONG_KEY, URL: `${origin}/typo?${"long=".repeat(60)}`, Headers: "X-Token: s3cret" });
    await confirm(page, "Create target");
    const secret = await takeSecret(page);
    await press(page, "Create target");
    await fill(page, { Key: LONG_KEY, URL: `${origin}/other` });
    await seen(page, "This key already has a target");
    await press(page, "Cancel");

    for (const value of ["first", "second", "third"]) await produce(LONG_KEY, value);
    await page.reload();
    const panel = page.getByRole("region", { name: "Selected target" });
    await seen(panel, /^Failing\..*500/);
    await seen(page, "1 target: 1 failing, 0 disabled");
    await panel.getByRole("row", { name: /500/ }).first().waitFor();
    await fits(page, "failing-target");
    check(!/\d failing/.test(await page.locator("h1 + div").innerText()), "the webhook itself is counted as failing");
    await lookUp(page, 0, /^Failed.*status 500/);
    await fits(page, "look-up-failing");
    await press(dialog(page), "Close");

    await press(panel, "Skip record");
    await confirm(page, "Move to dead letters");
    await seen(panel, "Offset 0 was moved to the dead letters.");
    await press(panel, "Change");
    await fill(page, { URL: `${origin}/fixed` });
    await fits(page, "change-target");
    await confirm(page, "Save");
    const caughtUp = [await request("/fixed", 1), await request("/fixed", 2)];
    check(caughtUp.map(({ body }) => JSON.parse(body).value).join() === "second,third", JSON.stringify(caughtUp));
    check(
      isSigned(caughtUp[0], secret) && caughtUp[0].headers["x-token"] === "s3cret",
      "the secret or the header has changed",
    );
    await seen(panel, /^Active\.$/);

    statuses.set("/fixed", 410);
    await produce(LONG_KEY, "fourth");
    await seen(panel, /^Disabled\./);
    statuses.delete("/fixed");
    await press(panel, "Resume");
    await confirm(page, "Resume");
    check(JSON.parse((await request("/fixed", 3)).body).value === "fourth", "the missed record was not sent");

    const act = async (item) => {
      await press(panel, "Actions");
      await page.getByRole("menuitem", { name: item }).click();
    };
    await act("Rotate secret");
    await choose(page, "Also sign", "0");
    await confirm(page, "Rotate secret");
    const rotated = await takeSecret(page);
    await press(panel, "Send test");
    await seen(panel, "Test request: 200");
    const test = await request("/fixed", 4);
    check(isSigned(test, rotated) && !isSigned(test, secret), "the test is not signed with only the new secret");

    await act("Send again since");
    await fill(page, { Since: "10m" });
    await confirm(page, "Send again");
    check(
      JSON.parse((await request("/fixed", 5)).body).value === "first",
      "the replay did not start at the first record",
    );

    await act("Delete target");
    await page.locator("[data-action]:enabled").waitFor();
    await fits(page, "delete-target");
    await confirm(page, "Delete target");
    await seen(page, "No targets yet");
    await seen(page, "0 targets: 0 failing");
  },

  "20,000 targets are searched, filtered and paged to their end": async (open) => {
    const { topic, produce } = await newTopic();
    const webhook = `/topics/${topic}/webhooks/many`;
    await api("PUT", webhook, { targets: true });
    const keyOf = (number) => `shop/${String(number).padStart(5, "0")} ü+`;
    statuses.set("/many/19998", 410);
    await Promise.all(
      Array.from({ length: WRITERS }, async (_, writer) => {
        for (let number = writer; number < TARGETS; number += WRITERS)
          await api("PUT", `${webhook}/targets/${encodeURIComponent(keyOf(number))}`, {
            url: `${origin}/many/${number}`,
          });
      }),
    );
    await produce(keyOf(19_998), "gone");
    const page = await open(`/webhooks?topic=${topic}&name=many`, LAPTOP);
    const row = (number) => page.getByRole("row").filter({ hasText: keyOf(number) });
    await seen(page, /20\s000 targets: 0 failing, 1 disabled/);
    await row(0).waitFor();
    await fits(page, "targets");
    for (let first = 1_000; first < TARGETS; first += 1_000) {
      await press(page, "Next");
      await row(first).waitFor();
    }
    await seen(page, /^Page 20, the last/);
    await page
      .getByRole("region", { name: "Targets", exact: true })
      .evaluate((list) => list.scrollTo(0, list.scrollHeight));
    await row(TARGETS - 1).click();
    const heading = page.getByRole("heading", { name: keyOf(TARGETS - 1) });
    await until("the target to be in view", async () => (await heading.boundingBox()).y < LAPTOP.viewport.height - 100);
    await fits(page, "last-target");
    await press(page, "Previous");
    await row(18_000).waitFor();

    await page.getByRole("searchbox", { name: "Key starts with" }).fill("shop/1999");
    await seen(page, "Page 1, the last: 10 targets");
    await press(page, "disabled");
    await seen(page, /^Page 1, the last: 1 target$/);
    await row(19_998).waitFor();
    await press(page, "failing");
    await seen(page, "No target matches");
    await api("DELETE", webhook);
  },

  "a queue's filter is repaired, and its records are looked up and sent again": async (open) => {
    const { topic, produce } = await newTopic();
    const queue = `/topics/${topic}/queues/${topic}`;
    const page = await open("/queues", LAPTOP);
    await press(page, "Create queue");
    await fill(page, { Topic: topic, Group: topic, Filter: "/status=payed", "Rate limit": "0.5" });
    await confirm(page, "Create queue");
    await seen(page, "0.5/s");
    await press(page, "Change");
    await fill(page, { Filter: "/status=paid\n/eur>1", "Rate limit": "" });
    await confirm(page, "Save");
    await seen(page, "/eur>1");
    await fits(page, "queue");

    await produce("ada", { status: "paid", eur: 2 });
    await produce("bob", { status: "open" });
    await lookUp(page, 0, "It is waiting for its delivery.");
    await seen(page, "Only a finished record can be sent again.");
    const finish = async () => {
      const { records } = await api("POST", `${queue}/receive?wait=20s`);
      check(records.map(({ key }) => key).join() === "ada", JSON.stringify(records));
      await api("POST", `${queue}/ack`, { receipts: [records[0].receipt] });
    };
    await finish();
    await seen(page, /^It is finished/);
    await lookUp(page, 1, /does not match the current filter/);
    await press(dialog(page), "Close");
    await chooseFromMenu(page, "Actions", "Send again since …");
    await fill(page, { Since: "2020-02-29 12:30" });
    await confirm(page, "Send again");
    await seen(page, /Any records since 2020-02-29 12:30:00.000 are queued again/);
    await finish();

    const record = await open(`/topics/${topic}/records/0/0`, LAPTOP);
    await press(record, "Deliveries");
    await seen(record, /^It is finished/);
    await fits(record, "deliveries");
    await press(dialog(record), "Send again");
    await confirm(record, "Send again");
    await finish();
  },
};

const chosen = Object.entries(PROMISES).filter(([sentence]) => sentence.includes(option("only", "")));
process.exit((await keepAll(url, Object.fromEntries(chosen))) > 0 ? 1 : 0);
