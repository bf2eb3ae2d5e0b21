// Checks what the cluster's pages claim while nodes die, at 1280 × 800: `node dev/cluster.mjs --url URL --second PID
// --third PID [--shots DIRECTORY]`. The URL is that of broker 1 of three joined nodes, and the script kills the
// processes of the other two. Exits with status 1 if a scenario fails.
import { apiOf, until } from "./confirmations.mjs";
import { check, keepAll, option, PHONE } from "./scenarios.mjs";

const LAPTOP = { viewport: { width: 1280, height: 800 } };
const V3 = "/v3/clusters/local";
const url = option("url");
const api = apiOf(url);

const main = (page) => page.getByRole("main");
const seen = (within, words) => within.getByText(words).first().waitFor();
const press = (within, name) => within.getByRole("button", { name, exact: true }).first().click();
const setDefault = (name, value) => api("POST", `${V3}/broker-configs:alter`, { data: [{ name, value }] });
const problemOf = async (type) =>
  (await api("GET", "/ui/v1/overview")).health.details.find((each) => each.type === type);

async function shoot(page, name) {
  if (option("shots") === undefined) return;
  await page.screenshot({ path: `${option("shots")}/${name}.png` });
  await page.setViewportSize(PHONE);
  await page.screenshot({ path: `${option("shots")}/${name}-phone.png` });
}

const PROMISES = {
  async "a default that prevents new topics is a problem, and its link leads to the remedy"(open) {
    await setDefault("default.replication.factor", "7");
    const page = await open("/", LAPTOP);
    const problem = /default.replication.factor is 7, but the cluster has 3 brokers/;
    await page.getByRole("listitem").filter({ hasText: problem }).getByRole("link", { name: "Settings" }).click();
    await page.getByRole("heading", { name: "Broker settings" }).first().waitFor();
    await seen(main(page), problem);
    await shoot(page, "settings");
    await setDefault("default.replication.factor", "3");
    await main(page).getByText(problem).waitFor({ state: "hidden" });
  },

  async "the search of events covers their text"(open) {
    await setDefault("log.retention.ms", "864000000");
    for (const words of ["log.retention.ms", "Broker 3"]) {
      const page = await open(`/events?q=${encodeURIComponent(words)}`, LAPTOP);
      await seen(page.getByRole("row"), words);
    }
  },

  async "the preview of fewer replicas names the deleted copies"(open) {
    await api("POST", `${V3}/topics`, {
      topic_name: "shrinking",
      partitions_count: 1,
      replication_factor: 3,
      configs: [{ name: "min.insync.replicas", value: "2" }],
    });
    const page = await open("/reassign?topic=shrinking", LAPTOP);
    await page.getByLabel("Replication factor").fill("1");
    await press(page, "Apply plan");
    await seen(page.getByRole("dialog"), /deletes 2 of the 3 copies/);
    await seen(page.getByRole("dialog"), /min.insync.replicas=2, but its writes are then acknowledged with 1 replica/);
    await shoot(page, "fewer-replicas");
  },

  async "the user who starts a rebalance is the author of its last step"() {
    await api("POST", `${V3}/topics`, {
      topic_name: "growing",
      replication_factor: 1,
      configs: [{ name: "min.insync.replicas", value: "1" }],
    });
    const [creation] = (await api("GET", "/ui/v1/events?q=growing&type=topic")).items;
    const createdIndex = creation.index;
    await api("POST", `${V3}/rebalance`, { replication_factor: 3, min_insync_replicas: 2 });
    const history = async () => (await api("GET", "/ui/v1/events?limit=200")).items;
    const raised = async () =>
      (await history()).find((event) => event.index > createdIndex && /min.insync.replicas/.test(event.text));
    await until("the new minimum", async () => (await raised()) !== undefined);
    await until("the end of the rebalance", async () => !(await api("GET", `${V3}/rebalance`)).is_in_progress);
    const { principal } = await raised();
    check(principal === creation.principal, `the author is ${principal}`);
  },

  async "a move from a broker that is down has an unknown size, and names the broker"(open) {
    await api("POST", `${V3}/topics`, {
      topic_name: "alone",
      replicas_assignments: [{ partition_id: 0, broker_ids: [3] }],
      configs: [{ name: "min.insync.replicas", value: "1" }],
    });
    await api("PUT", `${V3}/brokers/3/configs/broker.drain`, { value: "true" });
    process.kill(Number(option("third")), "SIGKILL");
    const broker = await open("/brokers/3", LAPTOP);
    await seen(main(broker), "Broker 3 is down");
    await broker.getByRole("button", { name: "End drain" }).waitFor();
    const page = await open("/reassign?topic=alone", LAPTOP);
    await seen(page, /will change, an unknown amount to copy/);
    await press(page, "Apply plan");
    await seen(page.getByRole("dialog"), /wait for broker 3, which is down/);
    await press(page.getByRole("dialog"), "Start");
    await seen(main(page), "waits for broker 3");
    await shoot(page, "waiting-move");
    const overview = await open("/", LAPTOP);
    await seen(overview.locator("section:has(> h2:text-is('Highest consumer lag'))").first(), /^–$/);
  },

  async "a controller is down since one time, although no page is open"() {
    await until("the problem", async () => (await problemOf("controller_down"))?.sinceMs != null);
    const { sinceMs } = await problemOf("controller_down");
    // The gateway records one point a second, whether or not anyone reads its overview.
    const endMs = async () => (await api("GET", "/ui/v1/series?names=offline")).endMs;
    const leftMs = await endMs();
    await until("eight seconds of series", async () => (await endMs()) > leftMs + 8_000);
    check((await problemOf("controller_down")).sinceMs === sinceMs, "the time has changed");
  },

  async "without a quorum, dead nodes are unknown, and every page names the controllers to start"(open) {
    process.kill(Number(option("second")), "SIGKILL");
    const overview = await open("/", LAPTOP);
    await seen(overview, /1 of 3 brokers known to be up/);
    await shoot(overview, "overview");
    const brokers = await open("/brokers", LAPTOP);
    await seen(brokers.getByRole("row").filter({ hasText: "Broker 2" }), "unknown");
    await shoot(brokers, "brokers");
    for (const path of ["/topology", "/topics"]) {
      const page = await open(path, LAPTOP);
      await seen(main(page), /Check and start controllers 2 \(.*\), 3 \(/);
      await shoot(page, path.slice(1));
    }
    const topology = await open("/topology", LAPTOP);
    await seen(topology, "Controller 3");
    check((await topology.locator("svg g[data-signal=ok]").count()) === 1, "only broker 1 is known to be up");
  },
};

process.exit((await keepAll(url, PROMISES)) > 0 ? 1 : 0);
