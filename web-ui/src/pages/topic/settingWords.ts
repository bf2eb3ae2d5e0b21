import { bytes } from "../../format/numbers";
import { duration, milliseconds } from "../../format/times";

const NEVER_FROM = 9_000_000_000_000_000_000n;

/** What stays on local disks is, with this value, what retention keeps. */
const AS_RETENTION = "-2";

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
