// Fills a broker's disk, kills another broker, and suspends the gateway while a browser shows the overview, and checks
// that it reports each: `node dev/problems.mjs --url http://localhost:8080 --topic orders --full 3 --fill "fallocate -l
// 40M data/filler" --free "rm data/filler" --broker 2 --kill "../taffrail cluster kill broker-2" --gateway-pid 4711
// --start-gateway "../taffrail cluster start gateway-1" [--shots DIR]`. Exits with status 1 if a report is missing or
// late, or has a serious accessibility violation.
import { exec } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { promisify } from "node:util";
import { chromium } from "playwright-core";

const WAIT_MS = 20_000;
/** The page must report a lost gateway within this time. */
const LOST_MS_MAX = 3_000;
const RECORDS_MAX = 400;
const run = promisify(exec);

function option(name, otherwise) {
  const at = process.argv.indexOf(`--${name}`);
  if (at < 0 && otherwise === undefined)
    throw new Error(`--${name} is missing: the head of problems.mjs has an example`);
  return at < 0 ? otherwise : process.argv[at + 1];
}

const [url, topic, full, broker] = ["url", "topic", "full", "broker"].map((name) => option(name));
const shots = option("shots", process.env.SHOTS ?? "");
const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core"), "utf8");
const faults = [];
if (shots !== "") mkdirSync(shots, { recursive: true });

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});

async function open(path, width, colorScheme) {
  const context = await browser.newContext({
    viewport: { width, height: 900 },
    colorScheme,
    bypassCSP: true,
    reducedMotion: "reduce",
  });
  context.setDefaultTimeout(WAIT_MS);
  const page = await context.newPage();
  page.on("pageerror", (error) => faults.push(`${path}: ${error.message}`));
  await page.goto(`${url}/ui${path}`, { waitUntil: "domcontentloaded" });
  return page;
}

/** Waits for an element with this text, and reports how long it took. */
async function shows(page, selector, words, what) {
  const beganMs = performance.now();
  await page
    .locator(selector)
    .filter({ hasText: words })
    .first()
    .waitFor()
    .catch(() => faults.push(`${what}: ${selector} does not show ${words}`));
  const tookMs = Math.round(performance.now() - beganMs);
  console.log(`${what}: after ${tookMs} ms`);
  return tookMs;
}

async function look(name, ...pages) {
  for (const [index, page] of pages.entries()) {
    if (shots !== "") await page.screenshot({ path: join(shots, `${name}-${index}.png`), fullPage: true });
    await page.evaluate(axeSource);
    const { violations } = await page.evaluate(() => globalThis.axe.run({ resultTypes: ["violations"] }));
    for (const violation of violations.filter((each) => ["serious", "critical"].includes(each.impact))) {
      faults.push(
        `${name}: ${violation.id}: ${violation.nodes
          .slice(0, 3)
          .map((node) => node.target.join(" "))
          .join("; ")} ${violation.nodes[0]?.any[0]?.message ?? ""}`,
      );
    }
  }
}

async function fillUp() {
  const { partitionsById } = await (await fetch(`${url}/ui/v1/topics/${topic}`)).json();
  const led = Object.keys(partitionsById).find((id) => partitionsById[id].leader === Number(full));
  if (led === undefined) throw new Error(`broker ${full} leads no partition of ${topic}`);
  await run(option("fill"));
  for (let sent = 0; sent < RECORDS_MAX; sent += 1) {
    const answer = await fetch(`${url}/topics/${topic}/records?partition=${led}`, {
      method: "POST",
      body: "x".repeat(100_000),
    });
    if (!answer.ok) return console.log(`refused after ${sent} records: ${await answer.text()}`);
  }
  throw new Error(`the disk of broker ${full} took ${RECORDS_MAX} records`);
}

/** The launcher may already have killed the hanging process. */
function end(pid) {
  try {
    process.kill(pid, "SIGKILL");
  } catch (failure) {
    if (failure.code !== "ESRCH") throw failure;
  }
}

/** Suspends the gateway. Each page must report that in time, and recover without a reload. */
async function loses(pages, what, hold, begin) {
  hold();
  const took = await Promise.all(
    pages.map((page) => shows(page, "[role=alert]", /No connection to the gateway since \d\d:\d\d:\d\d/, what)),
  );
  for (const each of took) if (each > LOST_MS_MAX) faults.push(`${what}: the page said so after ${each} ms`);
  await look(what.replaceAll(" ", "-"), ...pages);
  await begin();
  for (const page of pages)
    await page
      .locator("[role=alert]")
      .first()
      .waitFor({ state: "detached" })
      .catch(() => faults.push(`${what}: the banner stays`));
}

try {
  const overview = await open("/", 1440, "dark");
  const phone = await open("/", 390, "light");
  const partitions = await open(`/topics/${topic}/partitions`, 1440, "light");
  const pages = [overview, phone, partitions];
  await shows(overview, "h1", /^Cluster is healthy$/, "a healthy cluster");
  if ((await overview.getByRole("list", { name: "Problems" }).count()) > 0)
    faults.push("a healthy cluster has a list of problems");
  await look("healthy", ...pages);

  await fillUp();
  const refuses = new RegExp(
    `Broker ${full} is rejecting writes: the disk of .* is full.*since \\d\\d:\\d\\d.*${topic}.*Free some space`,
    "s",
  );
  await shows(overview, "[aria-label=Problems] li[data-level=bad]", refuses, "a full disk");
  await shows(overview, "h1", /^Critical: \d/, "a full disk in the heading");

  await run(option("kill"));
  await shows(
    overview,
    "[aria-label=Problems] li",
    new RegExp(`Broker ${broker} is down.*since \\d\\d:\\d\\d.*one fewer replica.*Start the broker`, "s"),
    "a dead broker",
  );
  await shows(
    overview,
    "main ol li",
    new RegExp(`Broker ${broker} went down.*; \\d+ partitions? moved`),
    "what happened",
  );
  const details = overview
    .locator("main ol li", { hasText: `Broker ${broker} went down` })
    .getByRole("button", { name: "Details" });
  await details.click();
  await shows(overview, "main ol li[data-below=true]", /leader changed from broker/, "the details");
  const first = await overview.locator("[aria-label=Problems] li").first().innerText();
  if (!first.includes("is rejecting writes")) faults.push(`the most harmful problem is not the first: ${first}`);
  await look("problems", ...pages);
  await overview
    .getByRole("link", { name: `Broker ${broker}`, exact: true })
    .first()
    .click();
  await shows(overview, "main dl", /not measured/, "the page of the dead broker");
  await run(option("free"));

  const pid = Number(option("gateway-pid"));
  await loses(
    pages,
    "a gateway that hangs",
    () => process.kill(pid, "SIGSTOP"),
    async () => {
      end(pid);
      await run(option("start-gateway"));
    },
  );
} catch (failure) {
  faults.push(failure.message);
} finally {
  await browser.close();
}
for (const fault of faults) console.error(fault);
process.exitCode = faults.length > 0 ? 1 : 0;
