// Takes each kind of resource through creation, a mistake, its repair and deletion, in a browser of 1280 × 800:
//   node dev/resources.mjs --url URL --password PASSWORD [--only words] [--shots DIRECTORY]
// Needs a disposable secured node with the administrator `admin`, webhooks to http://127.0.0.1:*, and a Kafka Connect
// worker on this machine. Prints ✓ or ✕ for each check, and saves a screenshot of each failure in target.
import { chromium } from "playwright-core";
import { accessChecks } from "./resources/access.mjs";
import { connectorChecks } from "./resources/connectors.mjs";
import { deliveryChecks } from "./resources/deliveries.mjs";
import { layoutChecks } from "./resources/layout.mjs";
import { operator } from "./resources/operator.mjs";
import { check, option } from "./scenarios.mjs";

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox"],
});
const tools = await operator(browser, {
  url: option("url", "http://localhost:8080"),
  password: option("password"),
  shots: option("shots", ""),
});
const checks = [deliveryChecks, accessChecks, connectorChecks, layoutChecks].flatMap((of) => Object.entries(of(tools)));

for (const [index, [title, run]] of checks.entries()) {
  if (!new RegExp(option("only", "")).test(title)) continue;
  const beganMs = performance.now();
  try {
    await run();
    check(tools.errors.length === 0, tools.errors.splice(0).join("; "));
    console.log(`✓ ${title} (${Math.round(performance.now() - beganMs)} ms)`);
  } catch (failure) {
    const path = `target/resources-failed-${index}.png`;
    await tools.page.screenshot({ path }).catch(() => undefined);
    const shown = (await tools.dialog.allInnerTexts()).join(" ");
    console.log(`✕ ${title}: ${failure.message.slice(0, 600)} [dialog: ${shown}] ${path}`.replace(/\s+/g, " "));
    process.exitCode = 1;
  }
}
await browser.close();
process.exit();
