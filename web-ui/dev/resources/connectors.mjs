// A file sink on a real worker.
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { check } from "../scenarios.mjs";
import { until } from "./operator.mjs";

/** Its first start downloads Kafka Connect. */
const WORKER_WAIT_MS = 300_000;
const SECRET = "not-for-display";

export function connectorChecks({ page, dialog, api, newTopic, open, press, fill, submit, row, shoot, follow }) {
  const cluster = async () => (await api("GET", "/ui/v1/connectors")).clusters[0];
  return {
    "connector: the problem of a mistyped path leads to its settings, and it is repaired and deleted": async () => {
      const directory = mkdtempSync(join(tmpdir(), "sink-"));
      process.on("exit", () => rmSync(directory, { recursive: true, force: true }));
      const file = join(directory, "orders.txt");
      const mistyped = join(directory, "missing", "orders.txt");
      const name = await newTopic("archive");
      await api("POST", `/topics/${name}/records`, { order: 4711 });
      await until("the worker", async () => (await cluster()).problem == null, WORKER_WAIT_MS);

      await open("/connectors");
      await press("Create connector");
      const settings = { "connector.class": "FileStreamSink", topics: name, file: mistyped, password: SECRET };
      await fill({ Name: "b/c d", Settings: JSON.stringify(settings) });
      await dialog.locator("[data-action]").click();
      await dialog.getByText("cannot manage a connector named").waitFor();
      await submit({ Name: name });
      await row(name).getByText("failed", { exact: true }).waitFor();

      await open("/");
      const problem = await follow(name);
      await shoot("connector");
      await press("Change");
      const shown = await dialog.getByLabel(/^Settings/).inputValue();
      check(shown.includes("(hidden)") && !(await page.content()).includes(SECRET), `the secret is visible: ${shown}`);
      await fill({ Settings: shown.replace(mistyped, file) });
      await dialog.getByText("This changes file, and restarts").waitFor();
      await submit();
      await until("the record in the file", () => existsSync(file) && readFileSync(file, "utf8").includes("4711"));
      await row(name).getByText("running", { exact: true }).waitFor();
      await problem.waitFor({ state: "detached" });

      await press("Delete");
      await submit();
      await row(name).waitFor({ state: "detached" });
    },
  };
}
