// Queues, webhooks and inbound endpoints, as an administrator and as a member of a team.
import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { chooseFromMenu } from "../menu.mjs";
import { check } from "../scenarios.mjs";
import { ADMIN, CLUSTER, until } from "./operator.mjs";

const PREFIX = "pay";
const MEMBER = "payments-operator";
const DAY_MS = 86_400_000;
const LONG_BACKOFF = "share.retry.backoff.ms=600000\nshare.retry.backoff.max.ms=600000";
/** The presets producer, queue and webhook. */
const TEAM_ACLS = [
  ["TOPIC", `${PREFIX}-`, ["READ", "WRITE", "CREATE"]],
  ["GROUP", `${PREFIX}-`, ["READ", "DELETE", "ALTER_CONFIGS"]],
  ["GROUP", `webhook:${PREFIX}-`, ["READ", "DELETE", "ALTER_CONFIGS"]],
];

/** Accepts requests to /orders, and fails all others. */
const delivered = [];
const receiver = createServer((request, response) => {
  if (request.url === "/orders") delivered.push(request.headers["webhook-id"]);
  response.writeHead(request.url === "/orders" ? 204 : 500).end();
});
await once(receiver.listen(0, "127.0.0.1"), "listening");
const origin = `http://127.0.0.1:${receiver.address().port}`;

export function deliveryChecks(tools) {
  const { page, dialog, main, api, exists, newTopic, open, press, fill, submit, row, shoot, follow } = tools;
  const closeSecret = () => dialog.getByRole("button", { name: "Close", exact: true }).click();
  const produce = (topic) => api("POST", `/topics/${topic}/records`, { status: "paid" });
  const receive = async (queue) => (await api("POST", `${queue}/receive?wait=30s`)).records;

  const addTeam = async () => {
    await api("PUT", `${CLUSTER}/users/${MEMBER}`, { password: tools.password });
    await api("PUT", `${CLUSTER}/user-groups/payments/members/${MEMBER}`);
    const data = TEAM_ACLS.flatMap(([resource_type, resource_name, operations]) =>
      operations.map((operation) => ({
        resource_type,
        resource_name,
        operation,
        pattern_type: "PREFIXED",
        principal: "Group:payments",
        host: "*",
        permission: "ALLOW",
      })),
    );
    await api("POST", `${CLUSTER}/acls:batch`, { data });
  };
  let team;
  const openAs = async (user, path) => {
    if (user === MEMBER) await (team ??= addTeam());
    await open(path, user);
  };

  const KINDS = {
    queue: {
      page: "/queues",
      path: (name) => `/topics/${name}/queues/${name}`,
      create: "Create queue",
      fields: (name) => ({ Topic: name, Group: name }),
      remove: () => chooseFromMenu(page, "Actions", "Delete queue"),
      duplicate: "already has a queue",
      async repair(name, path) {
        await submit({ Filter: "/status=piad" });
        await main.getByText("/status=piad").waitFor();
        await press("Change");
        await fill({ Settings: "share.ordering=sideways" });
        await dialog.getByRole("alert").getByText("sideways").waitFor();
        await dialog.getByRole("button", { name: "Cancel" }).click();
        await press("Change");
        const settings = await dialog.getByLabel(/^Settings/).inputValue();
        await submit({
          Filter: "/status=paid",
          Settings: `${settings.replace(/^share\.retry\.backoff.*\n?/gm, "")}\n${LONG_BACKOFF}`,
        });
        await main.getByText("/status=paid").waitFor();

        await produce(name);
        const [{ receipt }] = await receive(path);
        await api("POST", `${path}/nack`, { receipts: [receipt] });
        await press("Retry now");
        check((await receive(path)).length === 1, "the record still waits for its retry");
      },
    },
    webhook: {
      page: "/webhooks",
      path: (name) => `/topics/${name}/webhooks/${name}`,
      create: "Create webhook",
      fields: (name) => ({ Topic: name, Name: name, URL: `${origin}/ordres` }),
      remove: () => chooseFromMenu(page, "Actions", "Delete webhook"),
      duplicate: "already has a webhook",
      async repair(name) {
        await submit({ Settings: LONG_BACKOFF });
        await closeSecret();
        await produce(name);
        await row(name).getByText("failing").waitFor();
        await main.getByText(/The next retry is at/).waitFor();
        await shoot("webhook");

        const before = delivered.length;
        await press("Change");
        await submit({ URL: `${origin}/orders` });
        await press("Retry now");
        await until("the delivery", () => delivered.length > before);
        await row(name).getByText("active").waitFor();
        for (const [action, state] of [
          ["Pause", "paused"],
          ["Resume", "active"],
        ]) {
          await press(action);
          await submit();
          await row(name).getByText(state).waitFor();
        }
      },
    },
    "inbound endpoint": {
      page: "/inbound",
      path: (name) => `/topics/${name}/inbound/${name}`,
      create: "Create endpoint",
      fields: (name) => ({ Topic: name, Name: name }),
      remove: () => press("Delete endpoint"),
      duplicate: "already has an endpoint",
      async repair(name) {
        await dialog.getByRole("combobox", { name: "Sender" }).selectOption("hmac");
        await submit({ Settings: "signature_header=X-Signatrue" });
        const target = await dialog.getByLabel("URL", { exact: true }).innerText();
        const secret = await dialog.getByLabel("Secret", { exact: true }).innerText();
        await closeSecret();
        const headers = { "X-Signature": createHmac("sha256", secret).update("{}").digest("hex") };
        const deliver = async () => (await fetch(target, { method: "POST", body: "{}", headers })).status;
        await until("a rejection", async () => (await deliver()) === 401);
        await row(name).getByText("last failed").waitFor();
        await shoot("inbound");

        await press("Change");
        const settings = await dialog.getByLabel(/^Settings/).inputValue();
        await submit({ Settings: settings.replace(/signatrue/i, "Signature") });
        await until("a delivery", async () => (await deliver()) === 200);
        await row(name).getByText("active").waitFor();
      },
    },
  };

  /** Leaves the dialog that creates it open. */
  async function begin(kind, user) {
    const name = await newTopic(PREFIX);
    await openAs(user, kind.page);
    await press(kind.create);
    await fill(kind.fields(name));
    return name;
  }

  async function lifecycle(kind, user) {
    const name = await begin(kind, user);
    await kind.repair(name, kind.path(name));
    check(
      (await main.getByRole("alert").count()) === 0,
      `the page says ${await main.getByRole("alert").allInnerTexts()}`,
    );
    await kind.remove();
    await submit();
    await row(name).waitFor({ state: "detached" });
    check(!(await exists(kind.path(name))), "it still exists");
  }

  /** The server carries out the next change, but the browser gets no response. */
  async function loseResponse() {
    const isChange = (address) => address.searchParams.has("plan_id");
    await page.route(isChange, (route) => route.fetch().then(() => route.abort()), { times: 1 });
    await dialog.locator("[data-action]").click();
  }

  async function interruptions(kind) {
    const name = await begin(kind, MEMBER);
    await loseResponse();
    await dialog
      .getByRole("alert")
      .getByText(/not responding/i)
      .first()
      .waitFor();
    await dialog.locator("[data-action]").click();
    await dialog.getByRole("button", { name: "Check again" }).click();
    await dialog.getByText(kind.duplicate).waitFor();
    await dialog.getByRole("button", { name: "Cancel" }).click();

    await row(name).click();
    await kind.remove();
    await dialog.locator("[data-action][data-planned=true]").waitFor();
    // A browser discards an expired cookie. The page may notice that before the click.
    await page.context().clearCookies();
    await page.evaluate(() => document.querySelector("[role=dialog] [data-action]")?.click());
    await tools.signIn(MEMBER);
    check(await exists(kind.path(name)), "it was deleted without a session");

    // The dialog is still open after the sign-in.
    await loseResponse();
    await dialog.waitFor({ state: "detached" });
    check(!(await exists(kind.path(name))) && (await row(name).count()) === 0, "it still exists");
  }

  const forEachKind = (title, run) =>
    Object.fromEntries(Object.entries(KINDS).map(([noun, kind]) => [`${noun}: ${title}`, () => run(kind)]));

  return {
    ...forEachKind("an administrator creates, repairs and deletes it", (kind) => lifecycle(kind, ADMIN)),
    ...forEachKind("a team's member does the same", (kind) => lifecycle(kind, MEMBER)),
    ...forEachKind("a lost response and an expired session change nothing twice or unnoticed", interruptions),

    "problem: dead letters lead to their queue, where they are redriven": async () => {
      const name = await newTopic("jobs");
      const queue = KINDS.queue.path(name);
      await produce(name);
      await api("POST", `${queue}/reject`, { receipts: [(await receive(queue))[0].receipt] });
      await open("/");
      const problem = await follow(`Queue ${name} has dead letters`);
      await row(name).getByText("dead letters").waitFor();
      await shoot("queue");
      await press("Redrive");
      await submit();
      await problem.waitFor({ state: "detached" });
      check((await receive(queue)).length === 1, "the record was not redriven");
    },

    "problem: records at risk lead to their group and queue, where they are kept": async () => {
      const name = await newTopic("orders", { "retention.ms": String(7 * DAY_MS) });
      const timestamp = new Date(Date.now() - 6 * DAY_MS).toISOString();
      for (const value of ["read", "unread"])
        await api("POST", `/topics/${name}/records?mode=record`, { value, timestamp });
      await api("PUT", `/topics/${name}/queues/${name}-queue`, {});
      await api("POST", "/transactions", {
        records: [{ topic: name, value: 2 }],
        offsets: { [name]: [{ topic: name, partition: 0, offset: 0 }] },
      });
      for (const reader of [`Group ${name}`, `Queue ${name}-queue`]) {
        await open("/");
        const problem = await follow(`${reader} is about to lose records`);
        await shoot(`risk-${reader.slice(0, 5)}`);
        await press("Keep records");
        await submit();
        await problem.waitFor({ state: "detached" });
      }
      const { value } = await api("GET", `${CLUSTER}/topics/${name}/configs/retention.groups`);
      check(value === `${name},${name}-queue`, `retention.groups is ${value}`);
    },
  };
}
