// Takes a topic, a schema, a scheduled record, a table key and a setting through creation, a mistake, its repair and
// deletion, also with lost responses, an expired session and a team's permissions. Needs a disposable secured node.
//   node dev/topicJobs.mjs --url URL --user admin --password s3cret [--only words]
import { readFileSync } from "node:fs";
import { chooseFromMenu } from "./menu.mjs";
import { check, keepAll, option } from "./scenarios.mjs";

const LAPTOP = { width: 1280, height: 800 };
const CLUSTER = "/v3/clusters/local";
const url = option("url", "http://localhost:8080");
const admin = { user: option("user", "admin"), password: option("password", "s3cret") };
const run = Date.now().toString(36);

async function api(method, path, body, type = "application/json") {
  const response = await fetch(url + path, {
    method,
    headers: {
      Authorization: `Basic ${btoa(`${admin.user}:${admin.password}`)}`,
      ...(body !== undefined && { "Content-Type": type }),
    },
    ...(body !== undefined && { body: typeof body === "string" ? body : JSON.stringify(body) }),
  });
  const text = await response.text();
  check(response.ok, `${method} ${path}: ${text}`);
  return text === "" ? undefined : JSON.parse(text);
}

async function newTopic(name, partitions = 1, configs = []) {
  const topic = `${name}-${run}`;
  await api("POST", `${CLUSTER}/topics`, { topic_name: topic, partitions_count: partitions, configs });
  return topic;
}

const numbered = (count, make) => Array.from({ length: count }, (_, index) => make(index));
const write = (topic, records) =>
  api(
    "POST",
    `/topics/${topic}/records?mode=record`,
    records.map((each) => JSON.stringify(each)).join("\n"),
    "application/x-ndjson",
  );

async function stored(topic) {
  const records = [];
  for (let from = "earliest"; ;) {
    const page = await api("GET", `/topics/${topic}/records?limit=10000&from=${encodeURIComponent(from)}`);
    if (page.records.length === 0) return records;
    records.push(...page.records);
    from = page.next;
  }
}

const same = (actual, expected) => check(actual === expected, `expected ${expected}, but got ${actual}`);
const dialog = (page) => page.getByRole("dialog");
const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const sees = (scope, text) => scope.getByText(text).first().waitFor();
const closed = (page) => dialog(page).waitFor({ state: "detached" });
const choose = (page, name, text) =>
  dialog(page)
    .locator("input[type=file]")
    .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

async function submit(page, name) {
  await button(dialog(page), name).click();
  await closed(page);
}

async function signIn(page, { user, password }) {
  await page.getByRole("textbox", { name: "User" }).fill(user);
  await page.getByLabel("Password").fill(password);
  await button(page, "Sign in").click();
  await page.getByRole("navigation", { name: "Pages", exact: true }).getByText(user).waitFor();
}

/** Each user has a theme, because `open` keeps one set of cookies for each. */
async function as(open, user, path) {
  const page = await open(path, { viewport: LAPTOP, theme: user === admin ? "light" : "dark" });
  if (
    (await page.context().cookies()).length === 0 ||
    (await (await page.request.get(`${url}/ui/v1/session`)).json()).user !== user.user
  )
    await signIn(page, user);
  return page;
}

/** Intercepts the writes of records, after the gateway has handled them. `then` gets their number, from 1. */
async function afterWrites(page, then) {
  let writes = 0;
  await page.route(
    ({ pathname, search }) => pathname.endsWith("/records") && !search.includes("dry_run"),
    async (route) => {
      if (route.request().method() !== "POST") return route.continue();
      const response = await route.fetch();
      return (await then((writes += 1))) === "lose" ? route.abort() : route.fulfill({ response });
    },
  );
}

async function saved(page, item) {
  const [file] = await Promise.all([page.waitForEvent("download"), chooseFromMenu(page, "Export", item)]);
  return readFileSync(await file.path(), "utf8");
}

const fits = async (page) => same(await page.locator("[data-sideways]").count(), 0);
const avro = (...fields) => JSON.stringify({ type: "record", name: "Order", fields });

const JOBS = {
  "a topic is created, gets more partitions and a corrected setting, and is deleted": async (open) => {
    const topic = `life-${run}`;
    const page = await as(open, admin, "/topics");
    await button(page, "Create topic").first().click();
    await dialog(page).getByLabel(/^Name/).fill("not valid");
    await sees(dialog(page), "Enter a valid name.");
    await dialog(page).getByLabel(/^Name/).fill(topic);
    await dialog(page)
      .getByLabel(/^Partitions/)
      .fill("1");
    await page.keyboard.press("Enter");
    await sees(page, "1 partition, 1 replica each");
    await chooseFromMenu(page, "Actions", "Add partitions");
    await dialog(page).getByRole("textbox").fill("1");
    await sees(dialog(page), "Enter a number above 1.");
    await dialog(page).getByRole("textbox").fill("3");
    await submit(page, "Add partitions");
    await sees(page, "3 partitions, 1 replica each");

    await page.getByRole("link", { name: "Config" }).click();
    const row = page.getByRole("row").filter({ has: button(page, "Change retention.ms") });
    await button(page, "Change retention.ms").click();
    await dialog(page)
      .getByLabel(/^Value/)
      .fill("two days");
    await dialog(page).getByRole("alert").waitFor();
    await dialog(page)
      .getByLabel(/^Value/)
      .fill("2d");
    await submit(page, "Set");
    await sees(row, "172800000 2 d");
    await sees(row, "7 d");
    await fits(page);
    await button(page, "Change retention.ms").click();
    await dialog(page).getByLabel("Reset to default").check();
    await submit(page, "Reset");
    await sees(row, "604800000");

    await chooseFromMenu(page, "Actions", "Delete topic");
    await dialog(page).getByRole("textbox").fill(topic);
    await submit(page, "Delete topic");
    await page.waitForURL("**/ui/topics");
    check(!JSON.stringify(await api("GET", "/topics")).includes(topic), "the topic still exists");
  },

  "a record is stored once after a double click, a lost response and an expired session": async (open) => {
    const topic = await newTopic("once");
    const page = await as(open, admin, `/topics/${topic}/records`);
    await afterWrites(page, (number) => number === 2 && "lose");
    const value = dialog(page).locator("textarea");
    await button(page, "Produce").click();
    await value.fill("clicked");
    await page.mouse.click(5, 400);
    const prompt = page.waitForEvent("dialog").then((question) => question.dismiss());
    await page.keyboard.press("Escape");
    await prompt;
    await button(page, "Send").dblclick({ delay: 100 });
    await sees(dialog(page), "offset 0: committed");

    await value.fill("lost");
    await button(page, "Send").click();
    await sees(dialog(page), "The request may have been applied.");
    await button(page, "Send").click();
    await sees(dialog(page), "offset 1: committed");

    await value.fill("expired");
    await page.request.delete(`${url}/ui/v1/session`, { headers: { Origin: url } });
    await button(page, "Send").click();
    await sees(page, "Your session has ended.");
    await page.getByLabel("Password").fill(admin.password);
    await button(page, "Sign in").click();
    await value.waitFor();
    same(await value.inputValue(), "expired");
    await button(page, "Send").click();
    await sees(dialog(page), "offset 2: committed");
    await submit(page, "Close");
    same((await stored(topic)).map((record) => record.value).join(), "clicked,lost,expired");
    await page.getByRole("heading", { name: "3 records", exact: true }).waitFor();
    await sees(page, "3 records in this period");
  },

  "records before an offset are deleted although a partition is empty, and the list and the chart follow": async (
    open,
  ) => {
    const topic = await newTopic("purged", 2);
    await write(
      topic,
      numbered(10, (orderId) => ({ partition: 0, value: { orderId } })),
    );
    const page = await as(open, admin, `/topics/${topic}/records`);
    await sees(page, "10 records in this period");
    await chooseFromMenu(page, "Actions", "Delete records");
    await dialog(page).getByRole("combobox", { name: "Delete" }).selectOption("offset");
    await dialog(page).getByRole("textbox").fill("40");
    await sees(dialog(page), "The records end before offset 10.");
    await dialog(page).getByRole("textbox").fill("4");
    await submit(page, "Delete 4 records");
    await page.getByRole("heading", { name: "6 records", exact: true }).waitFor();
    await sees(page, "6 records in this period");
    await page.getByLabel("Search records").fill('"orderId": 7');
    await page.keyboard.press("Enter");
    await sees(page, "1 record found");
    await page.goto(`${url}/ui/topics/${topic}/records?from=1h&to=${new Date(Date.now() + 60_000).toISOString()}`);
    await page.getByRole("heading", { name: "6 records", exact: true }).waitFor();
    same(await button(page, "Show next 200").count(), 0);
  },

  "an export has the chosen records, and is imported into a topic with fewer partitions": async (open) => {
    const [source, target] = [await newTopic("source", 3), await newTopic("target")];
    await write(
      source,
      numbered(1_322, (index) => ({ key: `k${index % 7}`, value: { index }, headers: { via: "oslo" } })),
    );
    const page = await as(open, admin, `/topics/${source}/records?filter=index`);
    await button(page, "Continue").waitFor();
    same((await saved(page, "Save JSON")).trim().split("\n").length, 1_322);
    await page.goto(`${url}/ui/topics/${source}/records`);
    same((await saved(page, "Save listed as JSON")).trim().split("\n").length, 50);
    await sees(page, "50 records saved");
    const file = await saved(page, "Save JSON");
    await sees(page, /1\s322 records saved/);

    await page.goto(`${url}/ui/topics/${target}/records`);
    await chooseFromMenu(page, "Actions", "Import saved records");
    await dialog(page).getByRole("combobox", { name: "Partitions" }).selectOption("file");
    await choose(page, "source.jsonl", file);
    await sees(dialog(page).getByRole("alert"), /Record \d+: .*select Partition by key/s);
    same((await stored(target)).length, 0);
    await dialog(page).getByRole("combobox", { name: "Partitions" }).selectOption("key");
    await submit(page, /^Import 1\s322 records$/);
    await page.getByRole("heading", { name: "50 records", exact: true }).waitFor();
    const byKey = async (topic) =>
      JSON.stringify(
        (await stored(topic))
          .map(({ key, value, headers, timestamp }) => [key, value, headers, timestamp])
          .toSorted(([left], [right]) => left.localeCompare(right)),
      );
    check((await byKey(target)) === (await byKey(source)), "the copy differs");
  },

  "a CSV import is cancelled with a count, loses a response, and stores each row once": async (open) => {
    const topic = await newTopic("rows", 2);
    const page = await as(open, admin, `/topics/${topic}/records`);
    await afterWrites(page, async (number) =>
      number === 1 ? button(dialog(page), "Cancel").click() : number === 2 && "lose",
    );
    await chooseFromMenu(page, "Actions", "Import CSV");
    await choose(page, "rows.csv", `id,day\n${numbered(12_000, (id) => `${id},01/02/2026`).join("\n")}`);
    await sees(dialog(page).getByRole("alert"), "“Date order”");
    await dialog(page).getByText("File format").click();
    await dialog(page).getByRole("combobox", { name: "Date order" }).selectOption("dmy");
    await button(dialog(page), /^Import 12\s000 records$/).click();
    await button(dialog(page), "Continue").waitFor();
    await sees(dialog(page), /5\s000 of 12\s000 records are stored/);
    same((await stored(topic)).length, 5_000);
    await button(dialog(page), "Continue").click();
    await sees(dialog(page), /The next 5\s000 may be stored too/);
    await submit(page, "Retry");
    const records = await stored(topic);
    same(records.length, 12_000);
    same(new Set(records.map(({ value }) => value.id)).size, 12_000);
    same(records[0].value.day, "2026-02-01");
  },

  "a schema is registered, corrected and deleted, and neither a draft nor an old version is mistaken": async (open) => {
    const subject = `schema-${run}-value`;
    const id = { name: "id", type: "long" };
    const page = await as(open, admin, `/schemas/${subject}`);
    const editor = page.getByRole("textbox", { name: "Schema", exact: true });
    const register = async (schema) => {
      await editor.fill(schema);
      await button(page, "Register").click();
      await submit(page, "Register");
      await page.getByRole("link", { name: "Check a change" }).click();
    };
    await register(avro(id));
    await editor.fill(avro(id, { name: "city", type: "string" }));
    await sees(page, "The schema is incompatible");
    const prompt = page.waitForEvent("dialog").then((question) => question.dismiss());
    await page.getByRole("link", { name: "Back to versions" }).click();
    await prompt;
    check((await editor.inputValue()).includes("city"), "the draft is lost");
    await register(avro(id, { name: "city", type: "string", default: "" }));
    await editor.fill(avro(id));
    await sees(page, "This is version 1.");
    check(await button(page, "Register").isDisabled(), "version 1 can be registered again");
    await button(page, "Delete").click();
    await submit(page, "Delete");
    await page.waitForURL("**/ui/schemas");
    check(!(await api("GET", "/subjects")).includes(subject), "the subject still exists");
  },

  "a scheduled record is created, found among others, corrected and cancelled": async (open) => {
    const topic = await newTopic("later");
    await write(
      topic,
      numbered(150, (index) => ({
        value: `reminder ${index}`,
        deliver_after: `${index + 1}h`,
        deliver_id: `r-${index}`,
      })),
    );
    const page = await as(open, admin, `/topics/${topic}/scheduled`);
    for (const range of ["51–100 of 150", "101–150 of 150"]) {
      await button(page, "Next").click();
      await sees(page, range);
    }
    await sees(page, "reminder 139");
    await fits(page);
    await button(page, "Schedule record").click();
    await dialog(page)
      .getByLabel(/^Deliver/)
      .fill("30d");
    await dialog(page).getByLabel(/^Id/).fill("renewal/7");
    await dialog(page).locator("textarea").fill("Renwe");
    await submit(page, "Schedule");
    await sees(page, "151 pending");
    const pending = () => api("GET", `/topics/${topic}/scheduled/renewal%2F7`);
    const before = await pending();
    await page.getByRole("searchbox").fill("renewal/7");
    await sees(page.getByRole("table"), "Renwe");
    await button(page, "Change").click();
    same(await dialog(page).locator("textarea").inputValue(), "Renwe");
    await dialog(page).locator("textarea").fill("Renew");
    await submit(page, "Schedule");
    await page.getByRole("cell", { name: "Renew", exact: true }).waitFor();
    same((await pending()).deliver_at, before.deliver_at);
    await button(page, "Cancel record").click();
    await submit(page, "Cancel the record");
    await sees(page, "No pending record matches");
    await sees(page, "150 pending");
  },

  "a table key is added, changed after another write, and deleted": async (open) => {
    const topic = await newTopic("prices", 1, [{ name: "cleanup.policy", value: "compact" }]);
    const page = await as(open, admin, `/topics/${topic}/table`);
    const value = dialog(page).locator("textarea");
    await button(page, "Add key").click();
    await dialog(page).getByRole("textbox", { name: "Key" }).fill("tea");
    await value.fill("tow euros");
    await submit(page, "Write");
    await button(page, "Change tea").click();
    await value.fill("two euros");
    await write(topic, [{ key: "tea", value: "three euros" }]);
    await button(page, "Write").click();
    await sees(dialog(page).getByLabel("Current value"), "three euros");
    await button(page, "Keep my change").click();
    await submit(page, "Write");
    await sees(page.getByRole("table"), "two euros");
    await button(page, "Change tea").click();
    await dialog(page).getByLabel("Delete this key").check();
    await submit(page, "Delete");
    await sees(page, "No key has a value.");
  },

  "the playground starts again for another topic, and the palette finds the help": async (open) => {
    const page = await as(open, admin, `/playground?topic=${await newTopic("play")}`);
    await button(page, "Send").click();
    await sees(page, "The record was read back");
    await page.getByLabel("Topic", { exact: true }).fill(`other-${run}`);
    await page.keyboard.press("Enter");
    await sees(page, "Wait until the record is read back");
    await page.keyboard.press("Control+k");
    await page.getByPlaceholder(/^Search pages/).fill("help");
    await page.getByRole("option", { name: /^Help/ }).click();
    await sees(page, "Keyboard shortcuts and symbols");
  },

  "a team writes to its own topic, and is offered no other change": async (open) => {
    const member = { user: `team-${run}`, password: "a long enough password" };
    const [own, shared] = [
      await newTopic("own"),
      await newTopic("read", 1, [{ name: "cleanup.policy", value: "compact" }]),
    ];
    await write(shared, [
      { key: "k", value: "now" },
      { key: "k", value: "later", deliver_after: "1h" },
    ]);
    await api("PUT", `${CLUSTER}/users/${member.user}`, { password: member.password });
    for (const [type, name, operation] of [
      ["TOPIC", own, "READ"],
      ["TOPIC", own, "WRITE"],
      ["TOPIC", shared, "READ"],
      ["TOPIC", shared, "DESCRIBE_CONFIGS"],
      ["CLUSTER", "kafka-cluster", "DESCRIBE_CONFIGS"],
    ])
      await api("POST", `${CLUSTER}/acls`, {
        resource_type: type,
        resource_name: name,
        pattern_type: "LITERAL",
        principal: `User:${member.user}`,
        host: "*",
        operation,
        permission: "ALLOW",
      });
    const page = await as(open, member, `/topics/${own}/records`);
    await chooseFromMenu(page, "Actions", "Import CSV");
    await choose(page, "cities.csv", "city,people\nOslo,700000\n");
    await submit(page, "Import 1 record");
    await sees(page.getByRole("table"), "Oslo");
    for (const [path, text] of [
      [`/topics/${shared}/table`, "now"],
      [`/topics/${shared}/scheduled`, "later"],
      [`/topics/${shared}/config`, "retention.ms"],
      ["/settings?q=log.retention.ms", "7 d"],
    ]) {
      await page.goto(`${url}/ui${path}`);
      await sees(page.getByRole("table"), text);
      same(await page.getByRole("button", { name: /^(Change|Cancel|Add|Schedule|Produce|Actions)/ }).count(), 0);
    }
  },
};

const only = new RegExp(option("only", ""));
process.exit(
  (await keepAll(url, Object.fromEntries(Object.entries(JOBS).filter(([job]) => only.test(job))))) === 0 ? 0 : 1,
);
