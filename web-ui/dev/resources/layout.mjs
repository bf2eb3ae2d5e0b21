// Lists with long names and hundreds of rows.
import { check } from "../scenarios.mjs";
import { CLUSTER, until } from "./operator.mjs";

const ROWS = 200;
const PARALLEL = 10;
const LONG = "customer-notifications-for-the-european-storefront";

/** Runs in the page. Returns the names of what scrolls sideways. */
function sideways() {
  const boxes = [...document.querySelectorAll("main [role=table]")].map((table) => table.parentElement);
  return [document.documentElement, document.querySelector("main"), ...boxes]
    .filter((box) => box.scrollWidth > box.clientWidth + 1)
    .map((box) => box.ariaLabel ?? box.tagName);
}

/** Runs in the page. Returns what is outside the window, of the first panel's heading and its buttons. */
function hidden(selected) {
  return [...selected.querySelector("header").querySelectorAll("h2, button")]
    .filter((each) => {
      const { top, left, bottom, right } = each.getBoundingClientRect();
      return top < 0 || left < 0 || bottom > innerHeight + 1 || right > innerWidth + 1;
    })
    .map((each) => each.innerText);
}

export function layoutChecks({ page, main, api, newTopic, open, shoot }) {
  const nameOf = (number) => `${LONG}-${String(number).padStart(3, "0")}`;
  const table = (label) => main.getByRole("table", { name: label });

  async function fits(name) {
    await shoot(`list-${name}`);
    const scrolling = await page.evaluate(sideways);
    check(scrolling.length === 0, `${scrolling} scrolls sideways`);
  }

  async function createAll(create) {
    const topic = await newTopic(LONG);
    for (let first = 0; first < ROWS; first += PARALLEL)
      await Promise.all(Array.from({ length: PARALLEL }, (_, each) => create(nameOf(first + each), topic)));
  }

  const listCheck = (path, label, region, create) => async () => {
    if (create !== undefined) await createAll(create);
    await open(path);
    const selected = page.getByRole("region", { name: region });
    const isInView = async (row) => {
      const name = (await row.innerText()).match(new RegExp(`${LONG}-\\d{3}\\b`))[0];
      await row.click();
      await selected.getByRole("heading", { name }).first().waitFor();
      await until(`the panel of ${name} to be in view`, async () => (await selected.evaluate(hidden)).length === 0);
    };
    const rows = table(label).first().getByRole("row").filter({ hasText: LONG });
    await isInView(rows.first());
    await fits(label.replace(" ", "-"));
    await main
      .getByRole("searchbox", { name: `Search ${label}` })
      .first()
      .fill(nameOf(ROWS - 1));
    await isInView(rows.filter({ hasText: nameOf(ROWS - 1) }));
  };
  const paused = { "share.paused": true };

  return {
    "layout: queues": listCheck("/queues", "Queues", "Selected queue", (name, topic) =>
      api("PUT", `/topics/${topic}/queues/${name}`, {}),
    ),
    "layout: webhooks": listCheck("/webhooks", "Webhooks", "Selected webhook", (name, topic) =>
      api("PUT", `/topics/${topic}/webhooks/${name}`, { url: `http://127.0.0.1:1/${name}`, configs: paused }),
    ),
    "layout: inbound endpoints": listCheck("/inbound", "Inbound endpoints", "Selected endpoint", (name, topic) =>
      api("PUT", `/topics/${topic}/inbound/${name}`, { sender: "github" }),
    ),
    "layout: users": listCheck("/security", "Users", "Selected user", async (name) => {
      await api("PUT", `${CLUSTER}/user-groups/${name}/members/${name}`);
      await api("POST", `${CLUSTER}/quotas:alter`, { user: name, quotas: { producer_byte_rate: 1_048_576 } });
    }),
    "layout: users' groups": listCheck("/security", "User groups", "Selected group"),
    "layout: consumer groups": async () => {
      const topic = await newTopic(LONG);
      const offsets = [{ topic, partition: 0, offset: 0 }];
      await api("POST", "/transactions", {
        records: [{ topic, value: 1 }],
        offsets: Object.fromEntries(Array.from({ length: 3 }, (_, each) => [`reader-${nameOf(each)}`, offsets])),
      });
      await open("/groups");
      await main
        .getByText(`reader-${nameOf(0)}`)
        .first()
        .waitFor();
      await fits("groups");
      await open(`/groups/reader-${nameOf(0)}`);
      await main.getByRole("button", { name: `Reset ${topic}-0` }).waitFor();
      await fits("group");
    },
  };
}
