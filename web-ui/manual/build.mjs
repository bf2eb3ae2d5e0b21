// Builds the manual's site in dist/manual. All its links are relative, so any web server can serve it under any path.
import Eleventy from "@11ty/eleventy";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { gzipSync } from "node:zlib";
import { build } from "vite";
import { configureMarkdown } from "./markdown.mjs";
import { chaptersOf, page } from "./page.mjs";
import { outputPath } from "./paths.mjs";
import { sectionsOf } from "./sections.mjs";

const INPUT = "target/manual";
const OUTPUT = "dist/manual";

for (const directory of [INPUT, OUTPUT]) rmSync(directory, { recursive: true, force: true });
execFileSync("sh", ["../deploy/package/manual", INPUT], { stdio: "inherit" });

/** @param {string} path */
const read = (path) => readFileSync(join(INPUT, path), "utf8");
const chapters = chaptersOf(read);
const { version } = JSON.parse(readFileSync("package.json", "utf8"));
/** @type {Map<string, import("./search").Section[]>} */
const sections = new Map();

await new Eleventy(INPUT, OUTPUT, {
  quietMode: true,
  configPath: false,
  config(site) {
    site.setUseGitIgnore(false);
    site.setTemplateFormats("md");
    // Examples contain braces, which are not templates.
    site.addGlobalData("templateEngineOverride", "md");
    site.addGlobalData("permalink", () => (data) => outputPath(relative(INPUT, data.page.inputPath)));
    site.amendLibrary("md", (markdown) =>
      configureMarkdown(markdown, INPUT, (file) => cpSync(join(INPUT, file), join(OUTPUT, outputPath(file)))),
    );
    site.addTransform("page", (content, file) => {
      const path = relative(OUTPUT, file);
      const own = sectionsOf(path, content);
      sections.set(path, own);
      return page({ path, content, sections: own, chapters, version });
    });
  },
}).write();

const searchable = JSON.stringify(
  [...sections.keys()]
    .filter((path) => path !== "index.html")
    .toSorted()
    .flatMap((path) => sections.get(path)),
);
writeFileSync(join(OUTPUT, "sections.json"), searchable);
writeFileSync(join(OUTPUT, "sections.json.gz"), gzipSync(searchable));

await build({
  configFile: false,
  logLevel: "warn",
  build: {
    outDir: OUTPUT,
    emptyOutDir: false,
    license: { fileName: "third-party-licenses.txt" },
    lib: { entry: "manual/main.ts", formats: ["es"], fileName: "manual" },
  },
});
