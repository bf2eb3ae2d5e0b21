import { bytes } from "../../format/numbers";
import { duration, milliseconds } from "../../format/times";

const NEVER_FROM = 9_000_000_000_000_000_000n;

/** What stays on local disks is, with this value, what retention keeps. */
const AS_RETENTION = "-2";

/** Whether a topic or broker setting keeps fewer records with the new value. */
export function mayDeleteRecords(name: string, before: string, after: string): boolean {
  if (/^(log\.)?cleanup\.policy$/.test(name)) return ["delete", "compact"].some((policy) => after.includes(policy) && !before.includes(policy));
  if (!/^(log\.)?retention\.(ms|minutes|hours|bytes)$/.test(name) || !/^\+?\d+$/.test(after)) return false;
  return !/^\d+$/.test(before) || BigInt(after) < BigInt(before);
}

/** A setting's raw number in words, by the unit that its name ends in: 604800000 of retention.ms is "7 d". */
export function inWords(name: string, value: string): string {
  if (value === AS_RETENTION && name.includes("local.")) return `the value of ${name.replace("local.", "")}`;
  if (!/^-?\d+$/.test(value)) return "";
  if (BigInt(value) >= NEVER_FROM) return name.endsWith(".ms") || name.includes("flush") ? "never" : "unlimited";
  const number = Number(value);
  if (name.endsWith(".ms")) return number < 0 ? "unlimited" : number > 0 ? milliseconds(number) : duration(number);
  if (name.endsWith(".bytes")) return number < 0 ? "unlimited" : number < 1000 ? "" : bytes(number);
  return "";
}
