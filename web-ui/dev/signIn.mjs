// Signs in as an administrator, adds a user with one ACL, and checks the dashboard as that user: `node dev/signIn.mjs
// --url http://localhost:8080 --user admin --password s3cret`. The cluster must have no topics. Exits with status 1 and
// a screenshot if a step fails, or if axe finds a violation.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { chromium } from "playwright-core";

const WAIT_MS = 30_000;
const option = (name, otherwise) => {
  const at = process.argv.indexOf(`--${name}`);
  return at < 0 ? otherwise : process.argv[at + 1];
};
const url = option("url", "http://localhost:8080");
const admin = { user: option("user", "admin"), password: option("password", "s3cret") };
const alice = { user: "alice", password: "wonderland" };
const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core"), "utf8");
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});
const context = await browser.newContext({
  viewport: { width: 1440, height: 900 },
  bypassCSP: true,
  reducedMotion: "reduce",
});
context.setDefaultTimeout(WAIT_MS);
const page = await context.newPage();
const errors = [];
page.on("pageerror", (error) => errors.push(error.message));
const dialog = () => page.getByRole("dialog");
const button = (name) => page.getByRole("button", { name, exact: true });
const table = (name) => page.getByRole("table", { name, exact: true });
const pages = () => page.getByRole("navigation", { name: "Pages" });

async function isAccessible(what) {
  await page.evaluate(axeSource);
  const { violations } = await page.evaluate(() => globalThis.axe.run({ resultTypes: ["violations"] }));
  if (violations.length > 0)
    throw new Error(
      `${what}: ${violations.map(({ id, nodes }) => `${id} at ${nodes[0].target.join(" ")}`).join("; ")}`,
    );
}

/** Opens a dialog with a button, fills in its fields by the start of their labels, and confirms it. */
async function submit(opener, fields, action = opener) {
  await button(opener).click();
  for (const [label, value] of Object.entries(fields))
    await dialog()
      .getByRole("textbox", { name: new RegExp(`^${label}`) })
      .fill(value);
  await dialog().getByRole("button", { name: action, exact: true }).click();
}

async function signIn({ user, password }) {
  await page.getByLabel("User").fill(user);
  await page.getByLabel("Password").fill(password);
  await button("Sign in").click();
}

const STEPS = {
  "whoever opens a page is asked who it is": async () => {
    await page.goto(`${url}/ui/topics`);
    await page.getByRole("heading", { name: "Sign in to Taffrail" }).waitFor();
    await isAccessible("the sign-in page");
  },
  "a wrong password is refused in words": async () => {
    await signIn({ ...admin, password: "guess" });
    await page.getByRole("alert").getByText("Incorrect user name or password.").waitFor();
  },
  "the right one opens the page that was asked for": async () => {
    await signIn(admin);
    await page.getByRole("heading", { name: "Topics" }).waitFor();
    await pages().getByText(admin.user, { exact: true }).waitFor();
  },
  "a user is added": async () => {
    await pages().getByRole("link", { name: "Security" }).click();
    await button("Add user").click();
    await dialog().getByLabel(/^User/).fill(alice.user);
    await dialog()
      .getByLabel(/^Password/)
      .fill(alice.password);
    await isAccessible("the dialog that adds a user");
    await dialog().getByRole("button", { name: "Add user" }).click();
    await page.getByRole("row", { name: /alice/ }).click();
  },
  "and may read some topics": async () => {
    await button("Add ACL").click();
    await dialog().getByLabel("Name", { exact: true }).fill("ord");
    await dialog().getByRole("button", { name: "Prefixed" }).click();
    await dialog().getByRole("button", { name: "Add ACL" }).click();
    await table("ACLs of alice").getByText("topics with prefix ord").waitFor();
  },
  "the page says why": async () => {
    await page.getByLabel("Name", { exact: true }).fill("orders");
    await button("Check").click();
    await page.getByRole("status").getByText("An ACL allows it.").waitFor();
    await isAccessible("the page on security");
  },
  "Add user rejects an existing name": async () => {
    await button("Add user").click();
    await dialog().getByLabel(/^User/).fill(alice.user);
    await dialog()
      .getByLabel(/^Password/)
      .fill("replacement");
    await dialog().getByText("User alice already exists.").waitFor();
    await button("Cancel").click();
  },
  "the super user is labelled, and cannot be deleted as the last administrator": async () => {
    await table("Users").getByText(admin.user, { exact: true }).click();
    await page.getByText("Super user", { exact: true }).waitFor();
    await button("Delete user").click();
    await dialog()
      .getByText(/is the only administrator/)
      .waitFor();
    await button("Cancel").click();
  },
  "a group gets a member and a preset": async () => {
    await submit("Add member", { Group: "payments", User: "bob" });
    await table("Members of payments").getByText("bob").waitFor();
    await button("Add ACL").click();
    await dialog().getByRole("combobox", { name: "Preset" }).selectOption("consumer");
    await dialog().getByRole("textbox", { name: "Topic" }).fill("invoices");
    await dialog().getByRole("textbox", { name: "Consumer group" }).fill("billing");
    await isAccessible("the dialog with a preset");
    await button("Add 2 ACLs").click();
    await table("ACLs of Group:payments").getByText("group billing").waitFor();
    await submit("Remove member bob", {}, "Remove member");
    await page.getByText("No members are managed here").waitFor();
  },
  "the ACL list is searched": async () => {
    await page.getByRole("searchbox", { name: "Search ACLs" }).fill("group:pay invoices");
    await page.getByText("1 of 3").waitFor();
    await table("All ACLs").getByText("Group:payments").waitFor();
  },
  "a quota is set and removed": async () => {
    await submit("Set quota", { User: "bob", Limit: "1048576" });
    await table("Quotas").getByText("producer_byte_rate").waitFor();
    await isAccessible("the page with a group and a quota");
    await submit("Remove producer_byte_rate of user bob", {}, "Remove quota");
    await page.getByText("No quotas").waitFor();
  },
  "two topics are made": async () => {
    await pages().getByRole("link", { name: "Topics" }).click();
    for (const name of ["orders", "salaries"]) {
      await button("Create topic").click();
      await dialog().getByLabel(/^Name/).fill(name);
      await dialog().getByRole("button", { name: "Create topic" }).click();
      await page.waitForURL(`**/topics/${name}/records`);
      await pages().getByRole("link", { name: "Topics" }).click();
    }
  },
  "the administrator signs out": async () => {
    await button("Sign out").click();
    await page.getByRole("heading", { name: "Sign in to Taffrail" }).waitFor();
  },
  "the user sees the allowed topic alone": async () => {
    await signIn(alice);
    await page.getByRole("link", { name: "orders" }).waitFor();
    if ((await page.getByText("salaries").count()) > 0) throw new Error("salaries is shown");
    if ((await button("Create topic").count()) > 0) throw new Error("a topic can be created");
    if ((await pages().getByRole("link", { name: "Brokers" }).count()) > 0)
      throw new Error("the page of brokers is offered");
    if (
      (await pages()
        .getByText(/^(Observe|Operate|Metrics)$/)
        .count()) > 0
    )
      throw new Error("the navigation has an empty heading or the link to the metrics");
  },
  "is not offered what the ACLs do not allow": async () => {
    await page.getByRole("link", { name: "orders" }).click();
    await page.getByText("1 partition, 1 replica each").waitFor();
    if ((await button("Actions").count()) > 0) await button("Actions").click();
    if ((await page.getByRole("menuitem", { name: "Delete topic" }).count()) > 0)
      throw new Error("the topic can be deleted");
    await page.keyboard.press("Escape");
  },
  "and is refused the other topic in words": async () => {
    await page.goto(`${url}/ui/topics/salaries/partitions`);
    await page
      .getByRole("alert")
      .getByText(/User:alice is not authorized to DESCRIBE topic salaries/)
      .waitFor();
  },
  "creates and revokes an API key on the account page": async () => {
    await pages().getByRole("link", { name: alice.user }).click();
    await button("New API key").click();
    await dialog()
      .getByLabel(/^Label/)
      .fill("laptop");
    await dialog().getByRole("combobox", { name: "Expires" }).selectOption("30");
    await button("Create key").click();
    await dialog().getByText("Copy the key now.").waitFor();
    await button("Close").click();
    await page.getByRole("row", { name: /laptop.*\d{4}-\d\d-\d\d/ }).waitFor();
    await isAccessible("the account page");
    await submit("Revoke", {}, "Revoke key");
    await page.getByText("No API keys").waitFor();
  },
  "changes the password, and signs in with the new one": async () => {
    await button("Change password").click();
    await dialog()
      .getByLabel(/^Current password/)
      .fill(alice.password);
    await dialog()
      .getByLabel(/^New password/)
      .fill("looking-glass");
    await dialog()
      .getByLabel(/^Repeat/)
      .fill("looking-glass");
    await Promise.all([page.waitForEvent("load"), dialog().getByRole("button", { name: "Change password" }).click()]);
    await signIn({ ...alice, password: "looking-glass" });
    await page.getByRole("heading", { name: "Account" }).waitFor();
    await pages().getByRole("link", { name: "Topics" }).click();
    await page.getByRole("link", { name: "orders" }).waitFor();
  },
  "and is asked to sign in again once there is another password": async () => {
    const headers = {
      Authorization: `Basic ${btoa(`${admin.user}:${admin.password}`)}`,
      "Content-Type": "application/json",
    };
    const { data } = await (await fetch(`${url}/v3/clusters`, { headers })).json();
    await fetch(`${url}/v3/clusters/${data[0].cluster_id}/users/${alice.user}`, {
      method: "PUT",
      headers,
      body: JSON.stringify({ password: "another" }),
    });
    await page.getByRole("heading", { name: "Sign in to Taffrail" }).waitFor();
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
  await page.screenshot({ path: "target/sign-in-failed.png" }).catch(() => undefined);
  console.error(`✕ ${step}: ${failure.message}\n${errors.join("\n")}\nthe page is in target/sign-in-failed.png`);
  process.exitCode = 1;
} finally {
  await browser.close();
}
