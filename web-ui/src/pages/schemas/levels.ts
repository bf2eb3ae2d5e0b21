import type { Level } from "../../api/schemas";

/** Describes what a level requires of a new version. */
export function levelWords(level: Level): string {
  const isForAll = level.endsWith("_TRANSITIVE");
  const others = isForAll ? "all previous versions" : "the latest version";
  if (level === "NONE") return "new versions are not checked";
  if (level.startsWith("BACKWARD")) return `a new version must be able to read data written with ${others}`;
  if (level.startsWith("FORWARD")) return `${others} must be able to read data written with a new version`;
  return `a new version and ${others} must be able to read each other's data`;
}
