// For dialogs.mjs: every destructive dialog as a restricted user, and while a partition is offline. A dialog must
// either do what it has announced, or report an error and change nothing.
import { until } from "./confirmations.mjs";
import { DESTRUCTIVE } from "./coverage.mjs";
import { check } from "./scenarios.mjs";

const CLUSTER = "/v3/clusters/local";
const USER = { username: "restricted", password: "restricted-password" };

/** How long a loaded page may take to offer a dialog. A page offers none without the permission or its data. */
const OFFER_MS = 2_000;

/** @param spare the server that starts and stops one more broker */
export function stateChecks({
  page,
  url,
  spare,
  entries,
  api,
  tools: { created, newName, show, state, confirm, announcement, waitMs },
}) {
  // Not a dialog that shows a result, such as a new secret.
  const dialog = page.getByRole("dialog").filter({ has: page.locator("[data-action]") });
  const titles = Object.values(DESTRUCTIVE).flat();
  const words = async () => (await page.locator("main").innerText()).replace(/\s+/g, " ");

  async function doesWhatItAnnounces(entry, name, expected) {
    await show(entry, name);
    await page.locator("main h1, main [role=alert]").first().waitFor();
    const before = await state(entry, name);
    page.setDefaultTimeout(expected === undefined ? OFFER_MS : waitMs);
    const isOpen = await entry.open(name).then(
      () => true,
      () => false,
    );
    page.setDefaultTimeout(waitMs);
    check(isOpen || expected === undefined, "the dialog did not open");
    if (!isOpen) return;
    const button = page.locator("[role=dialog] [data-action][data-planned=true]");
    await button.or(dialog.getByRole("alert")).first().waitFor();
    const text = await announcement();
    check(expected?.test(text) ?? true, `${text} does not match ${expected}`);
    if ((await dialog.getByRole("alert").count()) === 0 && (await button.isEnabled())) {
      await confirm();
      await until(
        "an error or the end of the dialog",
        async () => (await dialog.count()) === 0 || (await dialog.getByRole("alert").count()) > 0,
      );
    }
    const isChanged = async () => (await state(entry, name)) !== before && ((await entry.result?.(name)) ?? true);
    if ((await dialog.count()) === 0)
      await until("the announced change", isChanged).catch(async () =>
        check(false, `it announced "${text}", and ${before} became ${await state(entry, name)}`),
      );
    else check((await state(entry, name)) === before, `it reported an error, but changed ${before}`);
  }

  async function says(path, expected, forbidden) {
    await show({ path: () => path, isCached: true });
    await until(path, async () => expected.test(await words())).catch(async () =>
      check(false, `${path} does not say ${expected}: ${await words()}`),
    );
    const claim = forbidden.exec(await words());
    check(claim === null, `${path} says "${claim}"`);
  }

  const checks = {};
  const allow = (type, name, operation) =>
    api("POST", `${CLUSTER}/acls`, {
      resource_type: type,
      resource_name: name,
      pattern_type: type === "CLUSTER" ? "LITERAL" : "PREFIXED",
      principal: `User:${USER.username}`,
      host: "*",
      operation,
      permission: "ALLOW",
    });
  checks["Restricted: signs in"] = async () => {
    await api("PUT", `${CLUSTER}/users/${USER.username}`, { password: USER.password });
    for (const operation of ["DESCRIBE", "DESCRIBE_CONFIGS"]) await allow("CLUSTER", "kafka-cluster", operation);
    for (const type of ["TOPIC", "GROUP"]) await allow(type, "t", "DELETE");
    await allow("TOPIC", "t", "DESCRIBE_CONFIGS");
    await page.goto(`${url}/ui/topics?q=linked&sign-in=now`);
    await page.getByLabel("User").fill(USER.username);
    await page.getByLabel("Password").fill(USER.password);
    await page.getByRole("button", { name: "Sign in" }).click();
    await page.getByText("No topics that you may see").waitFor();
    check(new URL(page.url()).search === "?q=linked", `the link became ${page.url()}`);
  };
  checks["Restricted: no page shows something hidden as none"] = async () => {
    const group = await created(entries["Delete group"]);
    await says(`/groups/${group}`, /may not describe/, /No committed offsets|no lag|\b0 (records|partitions)/);
    const owner = await created(entries["Revoke API key"]);
    await api("PUT", `${CLUSTER}/users/${owner}`, { password: USER.password });
    await says(`/security?user=${owner}`, /No API keys that you may list/, /No API keys(?! that)/);
    await says("/groups?q=absent", /that you may see/, /No consumer groups? (yet|matches)/);
    const topic = await created(entries["Delete records"]);
    await says(`/topics/${topic}/groups`, /that you may see/, /Groups ?0|No consumer groups(?! that)/);
  };
  for (const title of titles) {
    checks[`Restricted: ${title}`] = async () =>
      doesWhatItAnnounces(entries[title], await created(entries[title]), entries[title].announces?.restricted);
  }

  const prepared = new Map();
  checks["Offline: a broker stops"] = async () => {
    await page.context().clearCookies();
    await page.goto(`${url}/ui/nowhere`);
    const known = Object.keys((await api("GET", "/ui/v1/nodes")).brokers);
    await api("POST", `${spare}/start`);
    const added = async () =>
      Object.entries((await api("GET", "/ui/v1/nodes")).brokers).find(
        ([id, broker]) => !known.includes(id) && broker.state === "up",
      )?.[0];
    await until("the new broker", added);
    const assignments = [known[0], await added()].map((id, partition) => ({
      partition_id: partition,
      broker_ids: [Number(id)],
    }));
    for (const title of ["pages", ...titles.filter((each) => entries[each].offline !== undefined)]) {
      const name = newName();
      await api("POST", `${CLUSTER}/topics`, { topic_name: name, replicas_assignments: assignments });
      for (const partition of [0, 1]) await api("POST", `/topics/${name}/records?partition=${partition}`, "record");
      await entries[title === "pages" ? "Delete group" : title].offline(name);
      prepared.set(title, name);
    }
    await api("POST", `${spare}/stop`);
    await until(
      "an offline partition",
      async () => (await api("GET", `/ui/v1/topics/${prepared.get("pages")}`)).offline > 0,
    );
  };
  checks["Offline: no page shows something unknown as none"] = async () => {
    const name = prepared.get("pages");
    await says(
      `/groups/${name}`,
      new RegExp(`${name} ?-1 1 .*unavailable`),
      /No committed offsets|no lag|Lag 0 records/,
    );
    await says(`/topics/${name}/partitions`, /an unknown number in 1 partition.*Size unknown/i, /Size 0 B/i);
    await says(`/topics/${name}/groups`, /offline partitions/, /Groups ?0/);
    await says("/", /Critical/, /Offline 0/i);
  };
  for (const title of titles) {
    checks[`Offline: ${title}`] = async () =>
      doesWhatItAnnounces(
        entries[title],
        prepared.get(title) ?? (await created(entries[title])),
        entries[title].announces?.offline,
      );
  }
  return checks;
}
