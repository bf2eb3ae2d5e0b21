// The browser of resources.mjs with an operator's usual moves, and the API for what happens outside the dashboard.
import { setTimeout as pause } from "node:timers/promises";
import { check, PHONE } from "../scenarios.mjs";

const WAIT_MS = 60_000;
const POLL_MS = 200;
const LAPTOP = { width: 1280, height: 800 };
export const ADMIN = "admin";
export const CLUSTER = "/v3/clusters/local";

export async function until(what, isSo, waitMs = WAIT_MS) {
  for (const endMs = Date.now() + waitMs; Date.now() < endMs; await pause(POLL_MS)) if (await isSo()) return;
  throw new Error(`timed out waiting for ${what}`);
}

export async function operator(browser, { url, password, shots }) {
  const context = await browser.newContext({ viewport: LAPTOP, reducedMotion: "reduce" });
  context.setDefaultTimeout(WAIT_MS);
  const page = await context.newPage();
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.message));
  // Navigation prompts before it discards the dialog of a failed check.
  page.on("dialog", (prompt) => void prompt.accept());
  const dialog = page.getByRole("dialog");
  const main = page.locator("main");

  const request = (method, path, body) =>
    fetch(url + path, {
      method,
      headers: { Authorization: `Basic ${btoa(`${ADMIN}:${password}`)}`, "Content-Type": "application/json" },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
  const api = async (method, path, body) => {
    const response = await request(method, path, body);
    const text = await response.text();
    check(response.ok, `${method} ${path}: ${response.status} ${text}`);
    return text === "" ? null : JSON.parse(text);
  };

  let count = 0;
  const newName = (prefix) => `${prefix}-${Date.now().toString(36)}${(count += 1)}`;

  const press = (name) => main.getByRole("button", { name, exact: true }).first().click();
  const fill = async (fields) => {
    for (const [label, text] of Object.entries(fields)) await dialog.getByLabel(new RegExp(`^${label}`)).fill(text);
  };
  const signIn = async (user) => {
    await page.getByRole("heading", { name: "Sign in to Taffrail" }).waitFor();
    await page.getByLabel("User").fill(user);
    await page.getByLabel("Password").fill(password);
    await press("Sign in");
    await page.locator("nav[aria-label=Pages]").getByText(user, { exact: true }).waitFor();
  };
  let signedIn = null;

  return {
    page,
    dialog,
    main,
    errors,
    password,
    api,
    newName,
    press,
    fill,
    signIn,
    exists: async (path) => (await request("GET", path)).status !== 404,
    row: (text) => main.getByRole("row").filter({ hasText: text }).first(),

    async newTopic(prefix, configs = {}) {
      const name = newName(prefix);
      await api("POST", `${CLUSTER}/topics`, {
        topic_name: name,
        partitions_count: 1,
        configs: Object.entries(configs).map(([setting, value]) => ({ name: setting, value })),
      });
      return name;
    },

    /** Loads a page, after signing in if the user is another than before. */
    async open(path, user = ADMIN) {
      if (user !== signedIn) await context.clearCookies();
      await page.goto(`${url}/ui${path}`);
      if (user !== signedIn) await signIn(user);
      signedIn = user;
    },

    /** Fills in the open dialog and applies it. A dialog that shows a secret can follow. */
    async submit(fields = {}) {
      await fill(fields);
      const action = dialog.locator("[data-action]");
      await action.click();
      await action.waitFor({ state: "detached" });
    },

    /** Saves the page at both widths, if there is a directory for that. */
    async shoot(name) {
      if (shots === "") return;
      await page.screenshot({ path: `${shots}/${name}.png` });
      await page.setViewportSize(PHONE);
      await page.screenshot({ path: `${shots}/${name}-phone.png`, fullPage: true });
      await page.setViewportSize(LAPTOP);
    },

    /** Selects the link of a problem on the Overview, and waits until its page repeats the problem. */
    async follow(what) {
      const problem = page.getByRole("list", { name: "Problems" }).getByRole("listitem").filter({ hasText: what });
      const link = await problem.getByRole("link").last().elementHandle();
      await link.click();
      await link.waitForElementState("hidden");
      await problem.waitFor();
      return problem;
    },
  };
}
