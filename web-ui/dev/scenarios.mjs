// Runs dashboard scenarios in a browser, one after the other, and prints a line for each: ✓, or ✕ with the reason.
// Every page that a scenario opens must have no axe violations or uncaught errors.
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { chromium } from "playwright-core";

const WAIT_MS = 30_000;
const PICTURES = "target/scenarios";
export const DESKTOP = { width: 1440, height: 900 };
export const PHONE = { width: 390, height: 844 };

const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core"), "utf8");

export function check(isTrue, words) {
  if (!isTrue) throw new Error(words);
}

export function option(name, otherwise) {
  const at = process.argv.indexOf(`--${name}`);
  return at < 0 ? otherwise : process.argv[at + 1];
}

async function violationsOn(page) {
  await page.evaluate(axeSource);
  const { violations } = await page.evaluate(() => globalThis.axe.run({ resultTypes: ["violations"] }));
  return violations.map(({ id, nodes }) => `axe: ${id}: ${nodes[0].target.join(" ")} on ${page.url()}`);
}

/**
 * @param promises the scenarios by description; each is called with `open(path, { viewport, theme })`, which opens a
 * page @returns the number of failed scenarios
 */
export async function keepAll(url, promises) {
  const browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    args: ["--no-sandbox"],
  });
  const contexts = new Map();
  let broken = 0;
  for (const [sentence, act] of Object.entries(promises)) {
    const beganMs = performance.now();
    const pages = [];
    const faults = [];
    const open = async (path, { viewport = DESKTOP, theme = "light" } = {}) => {
      const look = `${viewport.width} ${theme}`;
      // Pages with the same viewport and theme share a context, which has loaded the scripts. Its time zone differs
      // from that of the records' timestamps.
      const context =
        contexts.get(look) ??
        (await browser.newContext({
          viewport,
          colorScheme: theme,
          timezoneId: "Asia/Kolkata",
          bypassCSP: true,
          reducedMotion: "reduce",
          permissions: ["clipboard-read", "clipboard-write"],
        }));
      contexts.set(look, context);
      context.setDefaultTimeout(WAIT_MS);
      const page = await context.newPage();
      page.on("pageerror", (error) => faults.push(error.message));
      pages.push(page);
      await page.goto(path.startsWith("http") ? path : `${url}/ui${path}`);
      return page;
    };
    try {
      await act(open);
      for (const page of pages) faults.push(...(await violationsOn(page)));
    } catch (failure) {
      faults.push(failure.message.split("\n").slice(0, 3).join(" "));
    }
    if (faults.length > 0) {
      broken += 1;
      mkdirSync(PICTURES, { recursive: true });
      await pages.at(-1)?.screenshot({ path: `${PICTURES}/${broken}.png` });
      faults.push(`the page is in ${PICTURES}/${broken}.png`);
    }
    console.log(
      faults.length === 0
        ? `✓ ${sentence} (${Math.round(performance.now() - beganMs)} ms)`
        : `✕ ${sentence}: ${faults.join("; ")}`,
    );
    await Promise.all(pages.map((page) => page.close()));
  }
  await browser.close();
  return broken;
}
