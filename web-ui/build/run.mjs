// The entry point for Maven: `node build/run.mjs build|test|client`. Runs npm only if its input has changed, so that a
// full build costs nothing here. The input is compared by content, because checking out a branch changes timestamps.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";

const NODE_MAJOR_MIN = 20;
const home = join(dirname(fileURLToPath(import.meta.url)), "..");
const CLIENT = "../clients/typescript";
const CLIENT_SOURCES = ["package.json", "package-lock.json", "build", `${CLIENT}/src`, `${CLIENT}/tsconfig.json`];
const SOURCES = [...CLIENT_SOURCES, "index.html", "tsconfig.json", "vite.config.ts", "public", "src"];
const client = { inputs: CLIENT_SOURCES, stamp: `${CLIENT}/dist/.built-from`, commands: [["run", "client"]] };
const MANUAL_SOURCES = [
  "manual",
  "../docs",
  "../README.md",
  "../CHANGELOG.md",
  "../SECURITY.md",
  "../examples/README.md",
  "../helm/taffrail/values.yaml",
];
// The dashboard's build empties dist, and so removes this stamp.
const manual = { inputs: MANUAL_SOURCES, stamp: "dist/manual/.built-from", commands: [["run", "manual"]] };
const steps = {
  client,
  build: { inputs: SOURCES, stamp: "dist/.built-from", commands: [["run", "build"]] },
  test: {
    inputs: [
      ...SOURCES,
      ...MANUAL_SOURCES,
      ".oxlintrc.json",
      ".oxfmtrc.json",
      "test",
      "dev",
      `${CLIENT}/test`,
      "../examples/live-orders",
    ],
    stamp: "target/.tested",
    commands: [["run", "lint"], ["test"], ["run", "test:client"]],
  },
};

function filesBelow(path) {
  if (!existsSync(path)) return [];
  if (statSync(path).isFile()) return [path];
  return readdirSync(path)
    .toSorted()
    .flatMap((name) => filesBelow(join(path, name)));
}

function fingerprint(inputs) {
  const hash = createHash("sha256");
  for (const file of inputs.flatMap((input) => filesBelow(join(home, input)))) {
    hash.update(relative(home, file)).update("\0").update(readFileSync(file)).update("\0");
  }
  return hash.digest("hex");
}

const isAsNoted = (stamp, print) => existsSync(join(home, stamp)) && readFileSync(join(home, stamp), "utf8") === print;

function note(stamp, print) {
  mkdirSync(dirname(join(home, stamp)), { recursive: true });
  writeFileSync(join(home, stamp), print);
}

function npm(...words) {
  // A step prints only errors.
  const run = spawnSync("npm", [...words, words[0] === "ci" ? "--loglevel=error" : "--silent"], {
    cwd: home,
    stdio: "inherit",
    shell: process.platform === "win32",
  });
  if (run.error) fail(`npm cannot be run (${run.error.message}): install Node ${NODE_MAJOR_MIN} or later with npm`);
  if (run.status !== 0) fail(`npm ${words.join(" ")} failed in web-ui: its message is above`);
}

function fail(message) {
  console.error(`web-ui: ${message}`);
  process.exit(1);
}

const step = steps[process.argv[2]];
if (!step) fail(`${process.argv[2]} is no step: use build, test or client`);
const major = Number(process.versions.node.split(".")[0]);
if (major < NODE_MAJOR_MIN) fail(`Node ${process.versions.node} is too old: install ${NODE_MAJOR_MIN} or later`);

// The other steps copy or test the client.
for (const { inputs, stamp, commands } of new Set([client, step, ...(step === steps.build ? [manual] : [])])) {
  const print = fingerprint(inputs);
  if (isAsNoted(stamp, print)) continue;
  const packages = fingerprint(["package.json", "package-lock.json"]);
  if (!isAsNoted("node_modules/.installed-from", packages)) {
    // An interrupted installation must not be mistaken for a complete one.
    rmSync(join(home, "node_modules"), { recursive: true, force: true, maxRetries: 3 });
    npm("ci", "--no-audit", "--no-fund");
    note("node_modules/.installed-from", packages);
  }
  for (const command of commands) npm(...command);
  note(stamp, print);
}
