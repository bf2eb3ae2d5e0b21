// Builds clients/typescript, which has no toolchain of its own: type declarations, and one minified module.
import { execFileSync } from "node:child_process";
import { copyFileSync, rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "vite";

const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const root = path("../../clients/typescript");

rmSync(`${root}/dist`, { recursive: true, force: true });
execFileSync(process.execPath, [path("../node_modules/typescript/bin/tsc"), "--project", root], { stdio: "inherit" });
await build({
  root,
  configFile: false,
  logLevel: "warn",
  build: {
    target: "es2022",
    emptyOutDir: false,
    lib: { entry: "src/index.ts", formats: ["es"], fileName: () => "client.js" },
    rolldownOptions: { output: { minify: true, comments: false }, checks: { bundlerTimings: false } },
  },
});
copyFileSync(path("../../LICENSE"), `${root}/dist/LICENSE`);
