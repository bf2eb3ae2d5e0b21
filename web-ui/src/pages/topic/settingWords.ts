import { bytes } from "../../format/numbers";
import { duration, milliseconds } from "../../format/times";

const NEVER_FROM = 9_000_000_000_000_000_000n;

/** With this value, local retention is the same as the topic's retention. */
const AS_RETENTION = "-2";

/** Formats a setting's raw number by the unit in its name's suffix: 604800000 for retention.ms is "7 d". */
export function inWords(name: string, value: string): string {
  if (value === AS_RETENTION && name.includes("local.")) return `the value of ${name.replace("local.", "")}`;
  if (value === "-2" && name === "retention.max.ms") return "30 d more than retention.ms";
  if (!/^-?\d+$/.test(value)) return "";
  if (BigInt(value) >= NEVER_FROM) return name.endsWith(".ms") || name.includes("flush") ? "never" : "unlimited";
  const number = Number(value);
  if (name.endsWith(".ms")) return number < 0 ? "unlimited" : number > 0 ? milliseconds(number) : duration(number);
  if (name.endsWith(".bytes")) return number < 0 ? "unlimited" : number < 1000 ? "" : bytes(number);
  return "";
}
