// The pages to check, by name. A page may have a preparation step.
import { chooseFromMenu } from "./menu.mjs";

export const PAGES = {
  overview: { path: "/" },
  topics: { path: "/topics" },
  "topics-sorted": { path: "/topics?sort=lag&order=desc&q=orders" },
  create: { path: "/topics", act: (page) => page.getByRole("button", { name: "Create topic" }).click() },
  import: {
    path: "/topics",
    act: async (page) => {
      await page.getByRole("button", { name: "Import" }).click();
      const topics = [
        { name: "orders", partitions: 30, replicas: 3, settings: { "retention.ms": "86400000" } },
        { name: "refunds", partitions: 6, replicas: 3, settings: { "cleanup.policy": "compact" } },
      ];
      await page.getByLabel("File").setInputFiles({
        name: "topics.json",
        mimeType: "application/json",
        buffer: Buffer.from(JSON.stringify({ topics })),
      });
      await page.getByRole("list", { name: "Changes" }).waitFor();
    },
  },
  partitions: { path: "/topics/payments/partitions" },
  similar: {
    path: "/topics/orders/partitions",
    act: async (page) => {
      await chooseFromMenu(page, "Actions", "Create similar");
      await page.getByLabel("Name").fill("orders-eu");
    },
  },
  purge: {
    path: "/topics/orders/partitions",
    act: (page) => chooseFromMenu(page, "Actions", "Delete records"),
  },
  records: { path: "/topics/orders/records?from=-20" },
  "record-open": { path: "/topics/orders/records?from=-20", act: (page) => page.locator("[role=row]").nth(3).click() },
  search: {
    path: "/topics/orders/records?filter=Porto&columns=/customer,/total",
    act: (page) =>
      page
        .getByText(/^searched /)
        .first()
        .waitFor(),
  },
  "search-help": {
    path: "/topics/orders/records?from=2026-12-01T08:00:00Z",
    act: (page) => page.getByRole("button", { name: "Examples" }).click(),
  },
  columns: { path: "/topics/orders/records", act: (page) => page.getByRole("button", { name: "Columns" }).click() },
  record: { path: "/topics/orders/records/3/1000002" },
  "record-bytes": { path: "/topics/orders/records/3/1000005" },
  produce: {
    path: "/topics/orders/records/3/1000005",
    act: (page) => page.getByRole("button", { name: "Produce again" }).click(),
  },
  offsets: { path: "/topics/__consumer_offsets/records" },
  tail: { path: "/topics/orders/records?live=true", act: (page) => page.getByText("Pause").waitFor() },
  "topic-groups": { path: "/topics/orders/groups" },
  keys: { path: "/topics/orders/keys" },
  table: { path: "/topics/orders.changelog.v1/table?q=c-1" },
  "table-edit": {
    path: "/topics/orders.changelog.v1/table",
    act: (page) =>
      page
        .getByRole("button", { name: /^Change / })
        .first()
        .click(),
  },
  config: { path: "/topics/orders/config" },
  "config-edit": {
    path: "/topics/orders/config",
    act: (page) => page.getByRole("button", { name: "Change" }).last().click(),
  },
  schemas: { path: "/schemas?deleted=true" },
  "schema-name": { path: "/schemas", act: (page) => page.getByRole("button", { name: "Register a schema" }).click() },
  subject: { path: "/schemas/orders-value", act: (page) => page.getByText("Line by line").click() },
  "subject-json": { path: "/schemas/payments-value" },
  "schema-check": {
    path: "/schemas/orders-value?edit=true",
    act: async (page) => {
      const text = page.getByLabel("Schema", { exact: true });
      await text.fill(
        (await text.inputValue()).replace('"fields": [', '"fields": [{"name": "total", "type": "double"},'),
      );
      await page.getByText("The schema is incompatible").waitFor();
    },
  },
  "schema-invalid": {
    path: "/schemas/returns-value",
    act: async (page) => {
      await page.getByLabel("Schema", { exact: true }).fill('{"type": "record"');
      await page.getByText("This is not a valid schema").waitFor();
    },
  },
  "schema-infer": {
    path: "/schemas/shipping.events.v1-value?infer=true",
    act: (page) => page.getByText("The schema can be registered").waitFor(),
  },
  "schema-level": {
    path: "/schemas/payments-value",
    act: (page) => page.getByRole("button", { name: "Change compatibility" }).click(),
  },
  "schema-delete": {
    path: "/schemas/orders-value",
    act: (page) => page.getByRole("button", { name: "Delete" }).click(),
  },
  "topic-schema": { path: "/topics/orders/schema" },
  "topic-without-schema": { path: "/topics/shipping.events.v1/schema" },
  groups: { path: "/groups?sort=seconds&order=desc" },
  group: { path: "/groups/billing" },
  reset: {
    path: "/groups/exporter-billing",
    act: (page) => page.getByRole("button", { name: "Reset offsets" }).click(),
  },
  mirror: { path: "/mirror" },
  transactions: { path: "/transactions" },
  "transaction-abort": {
    path: "/transactions",
    act: (page) => page.getByRole("button", { name: "Abort" }).first().click(),
  },
  inbound: { path: "/inbound?topic=orders&name=stripe" },
  scheduled: { path: "/topics/orders/scheduled" },
  webhooks: {
    path: "/webhooks?topic=orders&name=shipping",
    act: (page) => page.getByRole("button", { name: "Send test" }).click(),
  },
  targets: { path: "/webhooks?topic=orders&name=customers&key=customer-00003" },
  queues: { path: "/queues?topic=orders&group=packers" },
  delivery: {
    path: "/webhooks?topic=orders&name=billing",
    act: async (page) => {
      await page.getByRole("button", { name: "Look up record" }).click();
      await page.getByRole("dialog").getByLabel("Offset").fill("17");
      await page.getByText("It was delivered.").waitFor();
    },
  },
  connectors: { path: "/connectors" },
  connector: {
    path: "/connectors?cluster=0&connector=orders-archive",
    act: (page) => page.getByText("Stack trace").first().click(),
  },
  "connector-restart": {
    path: "/connectors?cluster=0&connector=orders-archive",
    act: (page) => page.getByRole("button", { name: "Restart failed" }).click(),
  },
  brokers: { path: "/brokers" },
  drill: { path: "/brokers", act: (page) => page.getByRole("button", { name: "Test failover" }).click() },
  "drill-done": {
    path: "/brokers",
    act: async (page) => {
      await page.getByRole("button", { name: "Test failover" }).click();
      await page.getByRole("button", { name: "Start test" }).click();
      await page.getByText("without a record during the failover").waitFor();
    },
  },
  broker: { path: "/brokers/3" },
  drain: { path: "/brokers/3", act: (page) => page.getByRole("button", { name: "Drain" }).click() },
  settings: { path: "/settings" },
  "settings-broker": { path: "/settings?broker=3&show=all" },
  "settings-about": { path: "/settings?q=session", act: (page) => page.getByRole("row").nth(1).click() },
  "settings-edit": {
    path: "/settings?q=log.retention.ms",
    act: (page) => page.getByRole("button", { name: "Change log.retention.ms" }).click(),
  },
  events: { path: "/events" },
  playground: { path: "/playground?topic=orders" },
  follow: { path: "/follow?topic=orders" },
  "follow-sent": {
    path: "/follow?topic=orders",
    act: async (page) => {
      await page.getByRole("button", { name: "Send and trace" }).click();
      await page.getByText("by WebSocket").waitFor();
    },
  },
  sql: { path: "/sql" },
  "sql-answer": {
    path: "/sql?sql=select+*+from+orders",
    act: (page) => page.getByRole("table", { name: "Result" }).waitFor(),
  },
  "sql-fault": {
    path: "/sql?sql=select+custmer+from+orders",
    act: (page) => page.getByText("Candidate bindings").waitFor(),
  },
  topology: { path: "/topology" },
  reassign: { path: "/reassign?topic=orders" },
  palette: { path: "/", act: (page) => page.keyboard.press("Control+k") },
  help: { path: "/", act: (page) => page.keyboard.press("?") },
  menu: {
    path: "/",
    act: (page) =>
      page
        .getByRole("button", { name: "Menu" })
        .click({ timeout: 500 })
        .catch(() => undefined),
  },
  missing: { path: "/topics/nowhere/partitions" },
};
