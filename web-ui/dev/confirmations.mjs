// The dashboard's confirmation dialogs, for dialogs.mjs. Each entry has:
//   create(name)  creates a target with a unique name
//   path(name)    its page
//   open(name)    opens the dialog there, and fills it in
//   state(name)   reads what the dialog would change
//   change(name), remove(name)  interfere while the dialog is open; absent if the target cannot change in that way
//   isChangeElsewhere  true if change() alters the plan, but not what state() reads
//   offline(name)  turns the topic of that name, whose partition 1 will go offline, into a target
//   result(name)  whether the target is now as announced
//   announces  by state, what the dialog must say
//   isCached  true if all targets share one query, whose earlier result the page would show first
import { spawn } from "node:child_process";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { chooseFromMenu } from "./menu.mjs";

const POLL_MS = 50;
const WAIT_MS = 30_000;
const CLUSTER = "/v3/clusters/local";

export async function until(what, isSo) {
  for (const endMs = Date.now() + WAIT_MS; Date.now() < endMs; await pause(POLL_MS)) if (await isSo()) return;
  throw new Error(`timed out waiting for ${what}`);
}

/** A Kafka Connect worker with the connectors in the map, each with its state and settings. */
function connectWorker(port, connectors) {
  return createServer(async (request, response) => {
    const [, kind, name, action] = new URL(request.url, "http://localhost").pathname.split("/");
    const reply = (status, body) =>
      response.writeHead(status, { "Content-Type": "application/json" }).end(JSON.stringify(body));
    const about = ([each, { state, config }]) => [
      each,
      {
        status: { name: each, type: "sink", connector: { state, worker_id: "w" }, tasks: [] },
        info: { name: each, type: "sink", config, tasks: [] },
      },
    ];
    if (kind === "connector-plugins") return reply(200, name === undefined ? [{ class: "Sink", type: "sink" }] : []);
    if (name === undefined) return reply(200, Object.fromEntries([...connectors].map(about)));
    if (!connectors.has(name)) return reply(404, { error_code: 404, message: `Connector ${name} not found` });
    const connector = connectors.get(name);
    if (action === "config" && request.method === "PUT") connector.config = await json(request);
    if (action === "config") return reply(200, connector.config);
    if (action === "pause") connector.state = "PAUSED";
    if (request.method === "DELETE") connectors.delete(name);
    return reply(202, {});
  })
    .listen(port, "127.0.0.1")
    .unref();
}

const request = (url, method, path, body) =>
  fetch(new URL(path, url), {
    method,
    headers: { "Content-Type": "application/json" },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });

/** Sends requests that must succeed. */
export const apiOf = (url) => async (method, path, body) => {
  const response = await request(url, method, path, body);
  const text = await response.text();
  if (!response.ok || response.status === 207) throw new Error(`${method} ${path}: ${response.status} ${text}`);
  return text === "" ? null : JSON.parse(text);
};

export async function confirmations({ page, url, kafka, hanging, late, connectPort }) {
  const api = apiOf(url);
  const read = async (path, pick = (body) => body) => {
    const response = await request(url, "GET", path);
    return response.ok ? pick(await response.json()) : response.status;
  };
  const dialog = page.getByRole("dialog");
  const press = (name) => page.locator("main").getByRole("button", { name, exact: true }).click();

  const topic = (name) => `${CLUSTER}/topics/${name}`;
  const createTopic = (name, more = {}) =>
    api("POST", `${CLUSTER}/topics`, { topic_name: name, partitions_count: 1, replication_factor: 1, ...more });
  const deleteTopic = (name) => api("DELETE", topic(name));
  const topicState = (name) =>
    read(`/ui/v1/topics/${name}`, ({ id, partitionsById }) => [
      id,
      Object.values(partitionsById).map(({ replicas, leader, startOffset }) => [replicas, leader, startOffset]),
    ]);
  const produce = (name) => api("POST", `/topics/${name}/records`, "record");
  const schedule = (name, value) => api("POST", `/topics/${name}/records?deliver_after=1d&deliver_id=a`, value);
  const ofTopic = {
    create: createTopic,
    path: (name) => `/topics/${name}/partitions`,
    state: topicState,
    remove: deleteTopic,
  };
  const asItIs = () => undefined;
  const queue = (name) => `/topics/${name}/queues/${name}`;
  const webhook = (name) => `/topics/${name}/webhooks/${name}`;
  const inbound = (name) => `/topics/${name}/inbound/${name}`;
  const ofInbound = {
    create: (name) => createTopic(name).then(() => api("PUT", inbound(name), { sender: "url" })),
    path: (name) => `/inbound?topic=${name}&name=${name}`,
    state: (name) => read(inbound(name), (each) => [each.secret_count, each.rate_max]),
    change: (name) => api("PUT", inbound(name), { sender: "url", rate_max: 5 }),
  };
  const endpoint = (path) => `http://127.0.0.1:${connectPort}/${path}`;
  const fill = async (fields) => {
    for (const [label, text] of Object.entries(fields)) await dialog.getByLabel(new RegExp(`^${label}`)).fill(text);
  };
  const ofWebhook = {
    create: (name) => createTopic(name).then(() => api("PUT", webhook(name), { url: endpoint("first") })),
    path: (name) => `/webhooks?topic=${name}&name=${name}`,
    state: (name) => read(webhook(name), (each) => [each.url, each.secret_count]),
    change: (name) => api("PUT", webhook(name), { url: endpoint("other") }),
    remove: (name) => api("DELETE", webhook(name)),
    isCached: true,
  };
  const target = (name) => `${webhook(name)}/targets/k`;
  const withTargets = (name) => createTopic(name).then(() => api("PUT", webhook(name), { targets: true }));
  const ofTarget = {
    create: (name) => withTargets(name).then(() => api("PUT", target(name), { url: endpoint("first") })),
    path: (name) => `${ofWebhook.path(name)}&key=k`,
    state: (name) => read(target(name), (each) => [each.url, each.secret_count]),
    change: (name) => api("PUT", target(name), { url: endpoint("other") }),
    remove: (name) => api("DELETE", target(name)),
    isCached: true,
  };
  const pressInTarget = (name) =>
    page.getByRole("region", { name: "Selected target" }).getByRole("button", { name }).click();
  const chooseForTarget = (name) => pressInTarget("Actions").then(() => page.getByRole("menuitem", { name }).click());
  const ofQueue = {
    // A queue whose only record is a dead letter.
    create: async (name) => {
      await createTopic(`dlq.${name}`, { configs: [{ name: "errors.deadletterqueue.group.enable", value: "true" }] });
      await produce(name);
      await api("PUT", queue(name), { configs: { "errors.deadletterqueue.topic.name": `dlq.${name}` } });
      const { records } = await api("POST", `${queue(name)}/receive?wait=20s`);
      await api("POST", `${queue(name)}/reject`, { receipts: [records[0].receipt] });
      await until("the dead letter", async () => (await read(queue(name), (each) => each.dead_lettered)) === 1);
    },
    path: (name) => `/queues?topic=${name}&group=${name}`,
  };
  const recreate = (name) => deleteTopic(name).then(() => createTopic(name));
  const setting = (owner, name, value) =>
    api("POST", `${owner}configs:alter`, { data: [value === null ? { name, operation: "DELETE" } : { name, value }] });
  const edit = async (name, value) => {
    await press(`Change ${name}`);
    await dialog.getByLabel(/^Value/).fill(value);
  };

  const commit = (group, offset) =>
    api("POST", "/transactions", {
      records: [{ topic: "consumed", value: 1 }],
      offsets: { [group]: [{ topic: "consumed", partition: 0, offset }] },
    });
  const ofGroup = {
    offline: (name) =>
      api("POST", "/transactions", {
        records: [{ topic: "consumed", value: 1 }],
        offsets: { [name]: [{ topic: name, partition: 1, offset: 0 }] },
      }),
    create: (name) => commit(name, 0),
    path: (name) => `/groups/${name}`,
    state: (name) => read(`/ui/v1/groups/${name}`, ({ partitions }) => partitions.map(({ committed }) => committed)),
    change: (name) => commit(name, 1),
    remove: (name) => api("DELETE", `${CLUSTER}/consumer-groups/${name}`),
  };

  const producers = new Map();
  const transaction = (name) => read(`${CLUSTER}/transactions/${name}`, ({ state }) => state);
  const begin = async (name) => {
    const kcat = spawn("kcat", ["-P", "-b", kafka, "-t", "consumed", "-X", `transactional.id=${name}`], {
      stdio: ["pipe", "ignore", "ignore"],
    });
    producers.set(name, kcat);
    // kcat reads its input in blocks, and commits when the input ends.
    kcat.stdin.on("error", () => undefined).write(`record\n${"-".repeat(4096)}`);
    await until("an open transaction", async () => (await transaction(name)) === "ONGOING");
  };
  const end = async (name) => {
    producers.get(name).stdin.end();
    await until("the commit", async () => (await transaction(name)) === "COMPLETE_COMMIT");
  };
  process.on("exit", () => producers.forEach((kcat) => kcat.kill("SIGKILL")));

  // Each producer has a topic, named after its id.
  const hangingProducers = new Map();
  const hangingIn = (id) => `${topic(id)}/partitions/0/transactions`;
  const hangingAt = (id) => read(hangingIn(id), ({ data }) => data.map((each) => each.start_offset));
  const hang = async (id, sequence) => {
    const result = await (await fetch(`${hanging}/${id}/${id}/${sequence}`, { method: "POST" })).text();
    await until(`a hanging transaction (${result})`, async () => (await hangingAt(id)).length > 0);
  };
  const abortHanging = (id) => api("DELETE", `${hangingIn(id)}/${id}`);
  // The dashboard lists them after 30 seconds, and only in partitions that groups read.
  const unusedProducers = ["7000001", "7000002", "7000003"];
  for (const id of unusedProducers) {
    await createTopic(id);
    await api("POST", "/transactions", {
      records: [{ topic: id, value: 1 }],
      offsets: { [id]: [{ topic: id, partition: 0, offset: 0 }] },
    });
    await hang(id, 0);
  }

  const schema = (...fields) => JSON.stringify({ type: "record", name: "R", fields });
  const register = (name, ...fields) => api("POST", `/subjects/${name}/versions`, { schema: schema(...fields) });
  const ofSubject = {
    create: (name) => register(name),
    path: (name) => `/schemas/${name}`,
    state: (name) => read(`/subjects/${name}/versions`),
  };

  const password = (name, text) => api("PUT", `${CLUSTER}/users/${name}`, { password: text });
  const ofUser = {
    create: (name) => password(name, "first-password"),
    path: (name) => `/security?user=${name}`,
    // A password cannot be read, but each change is an event.
    state: (name) =>
      read(`${CLUSTER}/users/${name}`).then(async (user) => [
        user,
        await read(`/ui/v1/events?q=${name}`, ({ items }) => items.length),
      ]),
    change: (name) => password(name, "second-password"),
    remove: (name) => api("DELETE", `${CLUSTER}/users/${name}`),
  };
  const acl = (name) => ({
    resource_type: "TOPIC",
    resource_name: name,
    pattern_type: "LITERAL",
    principal: `User:${name}`,
    host: "*",
    operation: "READ",
    permission: "ALLOW",
  });
  const acls = (name) => read(`${CLUSTER}/acls?principal=User:${name}`, ({ data }) => data.length);
  const keys = (name) =>
    read(`${CLUSTER}/api-keys`, ({ data }) => data.filter((key) => key.user_name === name).map(({ id }) => id));

  const quota = (name, value) =>
    api("POST", `${CLUSTER}/quotas:alter`, { user: name, quotas: { producer_byte_rate: value } });
  const ofQuota = {
    create: (name) => quota(name, 1000),
    path: ofUser.path,
    isCached: true,
    state: (name) => read(`${CLUSTER}/quotas`, ({ data }) => data.find(({ user }) => user === name)?.quotas),
    change: (name) => quota(name, 2000),
    remove: (name) => quota(name, null),
  };
  const member = (method, name) => api(method, `${CLUSTER}/user-groups/${name}/members/${name}`);
  const ofUserGroup = {
    path: (name) => `/security?group=${name}`,
    isCached: true,
    state: (name) =>
      read(`${CLUSTER}/user-groups`, ({ data }) => data.find((group) => group.group_name === name)?.members),
  };

  const [one, other] = Object.keys((await api("GET", "/ui/v1/nodes")).brokers).map(Number);
  const move = (name, replicas) =>
    api("POST", `${CLUSTER}/topics/-/partitions/-/reassignment`, {
      data: [{ topic_name: name, partition_id: 0, replicas }],
    });
  const createOn = (name, replicas, more = {}) =>
    api("POST", `${CLUSTER}/topics`, {
      topic_name: name,
      replicas_assignments: [{ partition_id: 0, broker_ids: replicas }],
      ...more,
    });
  const moved = async (name, replicas) => {
    await move(name, replicas);
    await until("the reassignment", async () => String((await topicState(name))[1][0][0]) === String(replicas));
  };
  /** A topic whose leader is not its preferred replica. */
  const unbalanced = (name) => createOn(name, [one, other]).then(() => moved(name, [other, one]));
  const drain = (method) => api(method, `${CLUSTER}/brokers/${other}/drain`);

  const ofConnector = {
    create: (name) =>
      connectors.set(name, { state: "RUNNING", config: { "connector.class": "Sink", name, topics: "first" } }) &&
      until("the connector", async () => JSON.stringify(await read("/ui/v1/connectors")).includes(name)),
    path: (name) => `/connectors?cluster=0&connector=${name}`,
    state: (name) => connectors.get(name),
    change: (name) => (connectors.get(name).config.topics = "other"),
    remove: (name) => connectors.delete(name),
    isCached: true,
  };

  const ofTableKey = {
    create: (name) =>
      createTopic(name, { configs: [{ name: "cleanup.policy", value: "compact" }] }).then(() =>
        api("PUT", `/topics/${name}/table/k`, 1),
      ),
    path: (name) => `/topics/${name}/table`,
    open: () => press("Change k").then(() => dialog.getByLabel(/^Value/).fill("2")),
    state: (name) => read(`/topics/${name}/table/k`, ({ value }) => value),
    change: (name) => api("PUT", `/topics/${name}/table/k`, 3),
    remove: (name) => api("DELETE", `/topics/${name}/table/k`),
  };
  const rebalancing = () => read(`${CLUSTER}/rebalance`, (each) => each.is_in_progress);
  const settle = () =>
    drain("DELETE")
      .then(() => request(url, "DELETE", `${CLUSTER}/rebalance`))
      .then(() => until("the end of all moves", async () => !(await rebalancing())));
  /** A topic whose new replica the throttle keeps from catching up. */
  const large = async (name) => {
    await settle();
    await createOn(name, [one]);
    for (let count = 0; count < 4; count += 1) await api("POST", `/topics/${name}/records`, "x".repeat(900_000));
  };

  const connectors = new Map();
  connectWorker(connectPort, connectors);
  await produce("consumed");
  await produce("consumed");

  return {
    "Create topic": {
      create: () => undefined,
      path: () => "/topics",
      open: (name) => press("Create topic").then(() => dialog.getByLabel(/^Name/).fill(name)),
      state: topicState,
      change: createTopic,
    },
    "Delete topic": {
      ...ofTopic,
      open: (name) =>
        chooseFromMenu(page, "Actions", "Delete topic").then(() =>
          dialog.getByLabel(/^Type the topic name/).fill(name),
        ),
      change: recreate,
      offline: asItIs,
      announces: {
        healthy: /1 partition with 0 records/,
        offline: /2 partitions with up to 1 record, and an unknown number/,
        restricted: /Readers that you may not describe/,
      },
    },
    "Add partitions": {
      ...ofTopic,
      open: () =>
        chooseFromMenu(page, "Actions", "Add partitions").then(() => dialog.getByLabel(/^New number/).fill("3")),
      change: (name) => api("PATCH", topic(name), { partitions_count: 2 }),
      offline: asItIs,
      announces: { healthy: /from 1 to 3 partitions/, offline: /from 2 to 3 partitions/ },
      result: (name) => read(topic(name), (each) => each.partitions_count === 3),
    },
    "Delete records": {
      ...ofTopic,
      // Another check changes num.partitions, so the topic is not created by its first record.
      create: (name) => createTopic(name).then(() => produce(name)),
      open: () => chooseFromMenu(page, "Actions", "Delete records"),
      change: (name) => recreate(name).then(() => produce(name)),
      offline: asItIs,
      announces: { healthy: /deletes 1 record/ },
      result: async (name) => (await topicState(name))[1][0][2] === "1",
    },
    "Erase keys": {
      ...ofTopic,
      create: (name) => createTopic(name).then(() => api("POST", `/topics/${name}/records?key=k`, 1)),
      open: async () => {
        await chooseFromMenu(page, "Actions", "Erase keys");
        await dialog.getByLabel(/^Keys/).fill("k");
        await dialog.getByRole("button", { name: "Count records" }).click();
      },
      state: async (name) => [
        await topicState(name),
        await read(`${CLUSTER}/erasures`, ({ data }) => data.filter((each) => each.topic_names.includes(name)).length),
      ],
      change: recreate,
      isChangeElsewhere: true,
      announces: { healthy: /erases from topic \S+: 1 record/ },
    },
    "Topic setting": {
      ...ofTopic,
      path: (name) => `/topics/${name}/config`,
      open: () => edit("retention.ms", "7").then(() => dialog.getByText("can delete existing records").waitFor()),
      state: (name) => read(`${topic(name)}/configs/retention.ms`, ({ value }) => value),
      change: (name) => setting(`${topic(name)}/`, "retention.ms", "86400000"),
      offline: asItIs,
      announces: { healthy: /from 604800000 \(7 d\) to 7\./, offline: /unknown number of records/ },
      result: (name) => read(`${topic(name)}/configs/retention.ms`, ({ value }) => value === "7"),
    },
    "Topic setting with a unit": {
      create: createTopic,
      path: (name) => `/topics/${name}/config`,
      open: () => edit("retention.ms", "2d"),
      state: (name) => read(`${topic(name)}/configs/retention.ms`, ({ value }) => value),
      result: (name) => read(`${topic(name)}/configs/retention.ms`, ({ value }) => value === "172800000"),
    },
    "Import topics": {
      ...ofTopic,
      path: () => "/topics",
      open: async (name) => {
        await press("Import");
        await dialog.getByLabel(/^File/).setInputFiles({
          name: "topics.json",
          mimeType: "application/json",
          buffer: Buffer.from(JSON.stringify({ topics: [{ name, partitions: 3, replicas: 1 }] })),
        });
      },
      change: (name) => api("PATCH", topic(name), { partitions_count: 2 }),
    },
    "Table key": ofTableKey,
    "Delete table key": {
      ...ofTableKey,
      open: () => press("Change k").then(() => dialog.getByRole("checkbox").check()),
      change: undefined,
      remove: undefined,
    },
    "Create queue": {
      create: createTopic,
      path: () => "/queues",
      open: (name) => press("Create queue").then(() => fill({ Topic: name, Group: name })),
      state: (name) => read(queue(name), ({ group }) => group),
      change: (name) => api("PUT", queue(name), {}),
    },
    "Cancel record": {
      create: (name) => createTopic(name).then(() => schedule(name, "first")),
      path: (name) => `/topics/${name}/scheduled`,
      open: () => press("Cancel record"),
      state: (name) => read(`/topics/${name}/scheduled/a`, ({ value }) => value),
      change: (name) => schedule(name, "second"),
    },
    "Create webhook": {
      create: createTopic,
      path: () => "/webhooks",
      open: (name) => press("Create webhook").then(() => fill({ Topic: name, Name: name, URL: endpoint("typed") })),
      state: (name) => read(webhook(name), (each) => each.url),
      change: (name) => api("PUT", webhook(name), { url: endpoint("other") }),
    },
    "Change webhook": { ...ofWebhook, open: () => press("Change").then(() => fill({ URL: endpoint("typed") })) },
    "Rotate webhook secret": { ...ofWebhook, open: () => chooseFromMenu(page, "Actions", "Rotate secret") },
    "Delete webhook": { ...ofWebhook, open: () => chooseFromMenu(page, "Actions", "Delete webhook") },
    "Create target": {
      ...ofTarget,
      create: withTargets,
      path: ofWebhook.path,
      open: () => press("Create target").then(() => fill({ Key: "k", URL: endpoint("typed") })),
      remove: undefined,
    },
    "Change target": { ...ofTarget, open: () => pressInTarget("Change").then(() => fill({ URL: endpoint("typed") })) },
    "Rotate target secret": {
      ...ofTarget,
      open: () => chooseForTarget("Rotate secret"),
      change: (name) => api("POST", `${target(name)}/rotate`, {}),
    },
    "Delete target": { ...ofTarget, open: () => chooseForTarget("Delete target") },
    "Create endpoint": {
      ...ofInbound,
      create: createTopic,
      path: () => "/inbound",
      open: (name) => press("Create endpoint").then(() => fill({ Topic: name, Name: name })),
    },
    "Change secret": { ...ofInbound, open: () => press("Change secret") },
    "Change endpoint": {
      ...ofInbound,
      open: () => press("Change").then(() => fill({ Settings: "rate_max=7" })),
      remove: (name) => api("DELETE", inbound(name)),
    },
    "Delete endpoint": { ...ofInbound, open: () => press("Delete endpoint") },
    "Pause queue": {
      ...ofQueue,
      open: () => press("Pause"),
      state: (name) => read(queue(name), ({ paused }) => paused),
      change: (name) => api("PUT", queue(name), { configs: { "share.paused": true } }),
    },
    "Change queue": {
      ...ofQueue,
      open: () => press("Change").then(() => fill({ "Rate limit": "5" })),
      state: (name) => read(queue(name), (each) => each.rate_limit),
      change: (name) => api("PUT", queue(name), { rate_limit: 7 }),
    },
    "Delete queue": {
      ...ofQueue,
      open: () => chooseFromMenu(page, "Actions", "Delete queue"),
      state: (name) => read(queue(name), ({ group }) => group),
      remove: (name) => api("DELETE", queue(name)),
    },
    "Replay queue": {
      ...ofQueue,
      open: () => chooseFromMenu(page, "Actions", "Send again since …").then(() => fill({ Since: "1h" })),
      state: (name) => read(queue(name), ({ ready }) => ready),
    },
    "Redrive queue": {
      ...ofQueue,
      open: () => press("Redrive"),
      state: (name) => read(queue(name), ({ ready }) => ready),
    },
    "Dismiss dead letters": {
      ...ofQueue,
      open: () => press("Dismiss"),
      state: (name) => read(`/topics/${name}/queues`, ({ queues }) => queues[0].dead_letters_waiting),
    },
    "Delete group": {
      ...ofGroup,
      open: () => press("Delete"),
      announces: {
        healthy: /in 1 partition of consumed/,
        offline: /in 1 partition of t/,
        restricted: /topics that you may not describe/,
      },
      result: async (name) => (await ofGroup.state(name)) === 404,
    },
    "Reset offsets": { ...ofGroup, open: () => press("Reset offsets") },
    "Reset partition": {
      ...ofGroup,
      open: () => press("Reset consumed-0").then(() => dialog.getByRole("combobox").selectOption("latest")),
    },
    "Skip record": {
      ...ofGroup,
      open: () => press("Skip a record of consumed-0"),
      offline: undefined,
      result: async (name) => String(await ofGroup.state(name)) === "2",
    },
    "Abort transaction": {
      create: begin,
      path: () => "/transactions",
      open: (name) => press(`Abort ${name}`),
      state: (name) => read(`${CLUSTER}/transactions/${name}`, (each) => [each.state, each.producer_epoch]),
      change: (name) => end(name).then(() => begin(name)),
      remove: end,
    },
    "Delete schemas": {
      ...ofSubject,
      open: () => press("Delete"),
      change: (name) => register(name, { name: "a", type: "int", default: 0 }),
      remove: (name) => api("DELETE", `/subjects/${name}`),
    },
    "Change compatibility": {
      ...ofSubject,
      create: (name) => register(name).then(() => api("PUT", `/config/${name}`, { compatibility: "FORWARD" })),
      open: () => press("Change compatibility").then(() => dialog.getByRole("combobox").selectOption("NONE")),
      state: (name) => read(`/config/${name}`),
      change: (name) => api("PUT", `/config/${name}`, { compatibility: "FULL" }),
      remove: (name) => api("DELETE", `/config/${name}`),
    },
    "Register schema": {
      ...ofSubject,
      path: (name) => `/schemas/${name}?edit=true`,
      open: () =>
        page
          .getByLabel("Schema", { exact: true })
          .fill(schema({ name: "a", type: "int", default: 0 }))
          .then(() => press("Register")),
      change: (name) => register(name, { name: "a", type: "string", default: "" }),
    },
    "Add user": {
      ...ofUser,
      create: () => undefined,
      remove: undefined,
      open: async (name) => {
        await press("Add user");
        await dialog.getByLabel(/^User/).fill(name);
        await dialog.getByLabel(/^Password/).fill("typed-password");
      },
    },
    "New password": {
      ...ofUser,
      open: () => press("New password").then(() => dialog.getByLabel(/^Password/).fill("typed-password")),
    },
    "Delete user": { ...ofUser, open: () => press("Delete user") },
    "Add ACL": {
      create: ofUser.create,
      path: ofUser.path,
      open: (name) => press("Add ACL").then(() => dialog.getByLabel("Name", { exact: true }).fill(name)),
      state: acls,
    },
    "Remove ACL": {
      create: (name) => api("POST", `${CLUSTER}/acls`, acl(name)),
      path: ofUser.path,
      open: (name) => press(`Remove: READ topic ${name}`),
      state: acls,
      remove: (name) => api("DELETE", `${CLUSTER}/acls?${new URLSearchParams(acl(name))}`),
    },
    "Create API key": { create: ofUser.create, path: ofUser.path, open: () => press("New API key"), state: keys },
    "Revoke API key": {
      create: (name) => api("POST", `${CLUSTER}/api-keys`, { user_name: name }),
      path: ofUser.path,
      open: () => press("Revoke"),
      state: keys,
      remove: async (name) => api("DELETE", `${CLUSTER}/api-keys/${(await keys(name))[0]}`),
    },
    "Add group member": {
      ...ofUserGroup,
      create: () => undefined,
      open: (name) => press("Add member").then(() => dialog.getByLabel(/^User/).fill(name)),
    },
    "Remove group member": {
      ...ofUserGroup,
      create: (name) => member("PUT", name),
      open: (name) => press(`Remove member ${name}`),
      remove: (name) => member("DELETE", name),
    },
    "Set quota": {
      ...ofQuota,
      open: (name) =>
        page
          .getByRole("button", { name: "Set quota" })
          .last()
          .click()
          .then(() => dialog.getByLabel(/^User/).fill(name))
          .then(() => dialog.getByLabel(/^Limit/).fill("3000")),
    },
    "Remove quota": { ...ofQuota, open: (name) => press(`Remove producer_byte_rate of user ${name}`) },
    "Abort hanging transaction": {
      create: (name) =>
        hangingProducers.set(name, unusedProducers.pop()) &&
        until("the listing", async () =>
          JSON.stringify(await read("/ui/v1/transactions")).includes(`"${hangingProducers.get(name)}"`),
        ),
      path: () => "/transactions",
      open: (name) => press(`Abort of producer ${hangingProducers.get(name)}`),
      state: (name) => hangingAt(hangingProducers.get(name)),
      change: (name) => abortHanging(hangingProducers.get(name)).then(() => hang(hangingProducers.get(name), 1)),
      remove: (name) => abortHanging(hangingProducers.get(name)),
    },
    "Pause connector": { ...ofConnector, open: () => press("Pause"), change: undefined },
    "Change connector": {
      ...ofConnector,
      open: () => press("Change").then(() => fill({ Settings: "connector.class=Sink\ntopics=typed" })),
    },
    "Delete connector": { ...ofConnector, open: () => press("Delete") },
    "Broker setting": {
      create: () => setting(`${CLUSTER}/broker-`, "num.partitions", "3"),
      path: () => "/settings?q=num.partitions",
      isCached: true,
      open: () => edit("num.partitions", "4"),
      state: () => read(`${CLUSTER}/brokers/${one}/configs/num.partitions`, ({ value }) => value),
      change: () => setting(`${CLUSTER}/broker-`, "num.partitions", "2"),
      remove: () => setting(`${CLUSTER}/broker-`, "num.partitions", null),
    },
    "Reassign partitions": {
      ...ofTopic,
      create: (name) => createOn(name, [one]),
      path: (name) => `/reassign?topic=${name}`,
      open: () =>
        page
          .getByLabel("Replication factor")
          .fill("2")
          .then(() => press("Apply plan")),
      change: (name) => moved(name, [other]),
    },
    "Rebalance leaders": {
      ...ofTopic,
      create: unbalanced,
      path: () => "/brokers",
      open: () => press("Rebalance leaders"),
      change: (name) => unbalanced(`${name}-more`),
      isChangeElsewhere: true,
    },
    "Cancel reassignment": {
      ...ofTopic,
      // The throttle keeps the new replica from catching up.
      create: async (name) => {
        await setting(`${CLUSTER}/broker-`, "leader.replication.throttled.rate", "1");
        await createOn(name, [one], { configs: [{ name: "leader.replication.throttled.replicas", value: "*" }] });
        for (let count = 0; count < 4; count += 1) await api("POST", `/topics/${name}/records`, "x".repeat(900_000));
        await move(name, [other]);
      },
      path: () => "/reassign",
      open: (name) => press(`Cancel ${name}-0`),
      state: (name) =>
        read(`${CLUSTER}/topics/-/partitions/-/reassignment`, ({ data }) =>
          data.filter((each) => each.topic_name === name).map((each) => each.removing_replicas),
        ),
      change: (name) => move(name, [one, other]),
    },
    "Dismiss report": {
      create: async (name) => {
        await api("POST", `${CLUSTER}/losses:dismiss`, { all: true });
        await createTopic(name);
        await fetch(`${late}/${name}`, { method: "POST" });
        await until("the report", () => read(`${CLUSTER}/losses?topic=${name}`, ({ data }) => data.length > 0));
      },
      path: () => "/",
      isCached: true,
      open: () => press("Dismiss"),
      state: (name) => read(`${CLUSTER}/losses?topic=${name}`, ({ data }) => data.length),
    },
    "Drain broker": {
      create: () => drain("DELETE"),
      path: () => `/brokers/${other}`,
      open: () => press("Drain"),
      state: () => read("/ui/v1/nodes", ({ brokers }) => brokers[other].state),
      change: () => drain("POST"),
      announces: { healthy: /take over the leadership of \d+ partition/ },
    },
    "Start rebalance": {
      create: large,
      path: () => "/reassign",
      isCached: true,
      open: async () => {
        await page.getByLabel("Raise replicas to").fill("2");
        await page.getByLabel(/^Throttle per broker/).fill("0.001");
        await press("Plan rebalance");
      },
      state: rebalancing,
    },
    "Cancel rebalance": {
      create: (name) =>
        large(name).then(() =>
          api("POST", `${CLUSTER}/rebalance`, { replication_factor: 2, throttle_bytes_per_second: 1000 }),
        ),
      path: () => "/reassign",
      isCached: true,
      // A rebalance cannot start while a broker is down.
      offline: (name) =>
        large(`${name}l`).then(() =>
          api("POST", `${CLUSTER}/rebalance`, {
            topics: [`${name}l`],
            replication_factor: 2,
            throttle_bytes_per_second: 1000,
          }),
        ),
      open: () => press("Cancel all moves"),
      state: rebalancing,
    },
  };
}
