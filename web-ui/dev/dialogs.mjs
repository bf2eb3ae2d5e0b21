// Opens every confirmation dialog, and changes its target, deletes it or navigates away while the dialog is open. Then
// exports the topic given with --export into TOPIC-copy, and produces each record of the topic given with --again again.
//   node dev/dialogs.mjs --url URL --kafka HOST:PORT --connect-port PORT --hanging URL --late URL --spare URL [--export TOPIC --again TOPIC] [--only words]
// Needs kcat and a disposable cluster: two brokers, an authorizer with ANONYMOUS as a super user, and
// taffrail.gateway.connect-url=http://127.0.0.1:PORT, where this script acts as the worker. The same address must be in
// taffrail.gateway.webhook-targets.
// --hanging is the server of HangingProducers.java, --late that of LateProducer.java, and --spare that of DialogsPageTest.java.
// Prints ✓ or ✕ for each check.
import { readFileSync } from "node:fs";
import { chromium } from "playwright-core";
import { apiOf, confirmations, until } from "./confirmations.mjs";
import { check, DESKTOP, option } from "./scenarios.mjs";
import { stateChecks } from "./states.mjs";
import { chooseFromMenu } from "./menu.mjs";

const WAIT_MS = 20_000;
const url = option("url", "http://localhost:8080");
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});
const page = await (await browser.newContext({ viewport: DESKTOP, reducedMotion: "reduce" })).newPage();
page.setDefaultTimeout(WAIT_MS);
const dialog = page.getByRole("dialog");
const errors = [];
const writes = [];
// Navigation prompts before it discards what was typed in a dialog.
page.on("dialog", (prompt) => void prompt.accept());
page.on("pageerror", (error) => errors.push(error.message));
page.on(
  "request",
  (request) =>
    request.method() !== "GET" && !/dry_run=true|\/compatibility\//.test(request.url()) && writes.push(request.url()),
);

/** Navigates within the loaded page, as a link does. */
const visit = (path) =>
  page.evaluate((address) => history.pushState({ __TSR_index: history.length }, "", address), `/ui${path}`);

/** Opens a fresh page. Reloading the application for each check would take most of the time. */
async function show(entry, name) {
  if (entry.isCached === true || !page.url().startsWith(url)) await page.goto(`${url}/ui/nowhere`);
  else await visit("/nowhere");
  await page.getByText("Page not found").waitFor();
  await visit(entry.path(name));
}

let count = 0;
const newName = () => `t${Date.now().toString(36)}-${(count += 1)}x`;

async function created(entry) {
  const name = newName();
  await entry.create(name);
  return name;
}

/** Opens the dialog, and waits until it has its plan. */
async function opened(entry, name) {
  await entry.open(name);
  await page.locator("[role=dialog] [data-action][data-planned=true]:enabled").waitFor();
}

/** Presses the dialog's button if there still is one. The page may close the dialog at any moment. */
const confirm = () => page.evaluate(() => document.querySelector("[role=dialog] [data-action]")?.click());
const state = async (entry, name) => JSON.stringify(await entry.state(name));

const announcement = async () => (await dialog.innerText()).replace(/\s+/g, " ");

async function interferes(entry, interfere) {
  const name = await created(entry);
  await show(entry, name);
  await opened(entry, name);
  const original = await state(entry, name);
  await interfere(name);
  if (entry.isChangeElsewhere !== true || interfere !== entry.change)
    await until("the other change", async () => (await state(entry, name)) !== original);
  const before = await state(entry, name);
  const applied = [];
  const note = (response) =>
    response.request().method() !== "GET" &&
    response.ok() &&
    !/dry_run|\/compatibility\//.test(response.url()) &&
    applied.push(response.url());
  page.on("response", note);
  try {
    await confirm();
    await until(
      "an error or the end of the dialog",
      async () => (await dialog.count()) === 0 || (await dialog.getByRole("alert").count()) > 0,
    );
    const after = await state(entry, name);
    check(after === before && applied.length === 0, `the target went from ${before} to ${after} through ${applied}`);
  } finally {
    page.off("response", note);
  }
  return name;
}

/** Goes back to the page of another target of the same kind, and then confirms without interference. */
async function navigates(entry, otherName) {
  const name = await created(entry);
  await show(entry, otherName ?? name);
  await page.locator("main h1, main [role=alert]").first().waitFor();
  await visit(entry.path(name));
  await opened(entry, name);
  const before = await state(entry, name);
  writes.length = 0;
  await page.goBack();
  await dialog.waitFor({ state: "detached" });
  await page.goForward();
  await opened(entry, name);
  check(writes.length === 0 && (await state(entry, name)) === before, `navigation sent ${writes}`);
  const text = await announcement();
  check(entry.announces?.healthy.test(text) ?? true, `${text} does not match ${entry.announces?.healthy}`);
  await confirm();
  await until(
    "the confirmed change",
    async () => (await state(entry, name)) !== before && ((await entry.result?.(name)) ?? true),
  );
}

const CHECKS = {};
const entries = await confirmations({
  page,
  url,
  kafka: option("kafka"),
  hanging: option("hanging"),
  late: option("late"),
  connectPort: Number(option("connect-port")),
});
const STATE_CHECKS = stateChecks({
  page,
  url,
  spare: option("spare"),
  entries,
  api: apiOf(url),
  tools: { created, newName, show, state, confirm, announcement, waitMs: WAIT_MS },
});
for (const [title, entry] of Object.entries(entries)) {
  let changed;
  if (entry.change !== undefined)
    CHECKS[`${title}: does not apply to a changed target`] = async () =>
      (changed = await interferes(entry, entry.change));
  CHECKS[`${title}: closes on navigation, and applies to an unchanged target`] = () => navigates(entry, changed);
  if (entry.remove !== undefined)
    CHECKS[`${title}: does not apply to a deleted target`] = () => interferes(entry, entry.remove);
}

const [exported, again] = [option("export"), option("again")];
const RECORD_CHECKS =
  exported === undefined
    ? {}
    : {
        "Save JSON: the file can be produced to another topic": async () => {
          await page.goto(`${url}/ui/topics/${exported}/records?from=earliest`);
          const [file] = await Promise.all([
            page.waitForEvent("download"),
            chooseFromMenu(page, "Export", "Save JSON"),
          ]);
          const response = await fetch(`${url}/topics/${exported}-copy/records?mode=record`, {
            method: "POST",
            headers: { "Content-Type": "application/x-ndjson" },
            body: readFileSync(await file.path()),
          });
          check(response.status === 200, await response.text());
        },
        "Table and Produce again: an edited value keeps its schema": async () => {
          const topic = `t${Date.now().toString(36)}`;
          const post = async (path, body) =>
            (
              await fetch(url + path, {
                method: "POST",
                headers: { "Content-Type": "application/json" },
                body: JSON.stringify(body),
              })
            ).json();
          const { id } = await post("/subjects/shop.Price/versions", {
            schema: '{"type":"record","name":"Price","fields":[{"name":"eur","type":"int"}]}',
          });
          await post("/v3/clusters/local/topics", {
            topic_name: topic,
            partitions_count: 1,
            configs: [{ name: "cleanup.policy", value: "compact" }],
          });
          await post(`/topics/${topic}/records?key=k&value_schema_id=${id}`, { eur: 1 });
          await show({ path: () => `/topics/${topic}/table` });
          await page.getByRole("button", { name: "Change k" }).click();
          await dialog.locator("textarea").fill('{"eur":2}');
          await confirm();
          await dialog.waitFor({ state: "detached" });
          await visit(`/topics/${topic}/records/0/0`);
          await page.getByRole("button", { name: "Produce again" }).click();
          await dialog.locator("textarea").fill('{"eur":3}');
          await dialog.getByRole("button", { name: "Send" }).click();
          await dialog.getByText(/committed after/).waitFor();
          const { records } = await (await fetch(`${url}/topics/${topic}/records?from=earliest`)).json();
          check(
            records.map((each) => `${each.value_schema_id}:${each.value.eur}`).join() === `${id}:1,${id}:2,${id}:3`,
            JSON.stringify(records),
          );
        },
        "Dead letters: the list counts those that wait, and resends one": async () => {
          const api = apiOf(url);
          const name = newName();
          const queue = `/topics/${name}/queues/${name}`;
          await api("POST", "/v3/clusters/local/topics", { topic_name: name, partitions_count: 1 });
          await api("POST", `/topics/${name}/records?mode=array`, ["a", "b", "c"]);
          await api("PUT", queue, {});
          const { records } = await api("POST", `${queue}/receive?wait=20s`);
          await api("POST", `${queue}/reject`, {
            receipts: records.map((each) => each.receipt),
            reason: "<b>invalid</b>",
          });
          await until("the dead letters", async () => (await api("GET", queue)).dead_lettered === 3);
          await show({ path: () => `/queues?topic=${name}&group=${name}`, isCached: true });
          await page.getByRole("button", { name: "Dead letters" }).click();
          await dialog.getByText("Waiting: 3 dead letters.").waitFor();
          await dialog.getByText("<b>invalid</b>").first().waitFor();
          await dialog
            .locator("dd")
            .filter({ hasText: /^"?c"?$/ })
            .waitFor();
          await dialog.getByRole("button", { name: "Resend 0@1" }).click();
          await dialog.getByText("Waiting: 2 dead letters.").waitFor();
          const [listed] = (await api("GET", `/topics/${name}/queues`)).queues;
          check(listed.dead_letters_waiting === 2, JSON.stringify(listed));
          const again = await api("POST", `${queue}/receive?wait=20s`);
          check(again.records.map((each) => each.offset).join() === "1", JSON.stringify(again));
        },
        "Overview: topics with a single replica are counted and listed first": async () => {
          await show({ path: () => "/", isCached: true });
          await page.locator("dl div").filter({ hasText: "Single replica" }).getByRole("link").click();
          await page
            .getByRole("columnheader", { name: "Replicas" })
            .and(page.locator("[aria-sort=ascending]"))
            .waitFor();
        },
        "Produce again: each record is accepted": async () => {
          const { partitionsById } = await (await fetch(`${url}/ui/v1/topics/${again}`)).json();
          await page.goto(`${url}/ui/topics/${again}/records/0/0`);
          for (let offset = 0; offset < Number(partitionsById[0].endOffset); offset += 1) {
            await page.getByRole("heading", { name: `Partition 0, offset ${offset}`, exact: true }).waitFor();
            await page.getByRole("button", { name: "Produce again" }).click();
            await dialog.getByRole("button", { name: "Send" }).click();
            await dialog.getByText(/committed after/).waitFor();
            await visit(`/topics/${again}/records/0/${offset + 1}`);
          }
        },
      };

for (const [title, run] of Object.entries({ ...RECORD_CHECKS, ...CHECKS, ...STATE_CHECKS }).filter(([each]) =>
  new RegExp(option("only", "")).test(each),
)) {
  const beganMs = performance.now();
  try {
    await run();
    check(errors.length === 0, errors.splice(0).join("; "));
    console.log(`✓ ${title} (${Math.round(performance.now() - beganMs)} ms)`);
  } catch (failure) {
    const shown = (await dialog.allInnerTexts()).join(" ");
    console.log(`✕ ${title}: ${failure.message.slice(0, 1_000)} [dialog: ${shown}]`.replace(/\s+/g, " "));
    process.exitCode = 1;
  }
}
await browser.close();
process.exit();
