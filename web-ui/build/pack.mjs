// Adds the TypeScript client to dist, and precompresses the scripts and styles, so that a gateway need not compress
// them.
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { constants, gzipSync } from "node:zlib";

const dist = join(dirname(fileURLToPath(import.meta.url)), "..", "dist");
const assets = join(dist, "assets");
const client = join(dist, "client.js");
/** A smaller file fits in one network packet anyway. */
const BYTES_MIN = 1_024;

copyFileSync(join(dist, "..", "..", "clients", "typescript", "dist", "client.js"), client);
const files = readdirSync(assets)
  .filter((name) => /\.(js|css|svg)$/.test(name))
  .map((name) => join(assets, name));
for (const file of [client, ...files]) {
  const content = readFileSync(file);
  if (content.length < BYTES_MIN) continue;
  writeFileSync(`${file}.gz`, gzipSync(content, { level: constants.Z_BEST_COMPRESSION }));
}
