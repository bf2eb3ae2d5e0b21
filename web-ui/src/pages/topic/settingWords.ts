import { bytes } from "../../format/numbers";
import { duration, milliseconds } from "../../format/times";

const NEVER_FROM = 9_000_000_000_000_000_000n;

/** With this value, local retention is the same as the topic's retention. */
const AS_RETENTION = "-2";

const UNITS_MS: Record<string, number> = { seconds: 1_000, minutes: 60_000, hours: 3_600_000 };

/** Formats a setting's raw number by the unit in its name's suffix: 604800000 for retention.ms is "7 d". */
export function inWords(name: string, value: string): string {
  if (value === AS_RETENTION && name.includes("local.")) return `the value of ${name.replace("local.", "")}`;
  if (value === "-2" && name === "retention.max.ms") return "30 d more than retention.ms";
  if (!/^-?\d+$/.test(value)) return "";
  if (BigInt(value) >= NEVER_FROM) return name.endsWith(".ms") || name.includes("flush") ? "never" : "unlimited";
  const number = Number(value);
  if (name.endsWith(".ms")) return number < 0 ? "unlimited" : number > 0 ? milliseconds(number) : duration(number);
  const unitMs = UNITS_MS[name.slice(name.lastIndexOf(".") + 1)];
  if (unitMs !== undefined) return duration(number * unitMs);
  if (name.endsWith(".bytes")) return number < 0 ? "unlimited" : number < 1000 ? "" : bytes(number);
  return "";
}

/** A value for a narrow column: in words if it has a unit, and otherwise as it is. */
export const withUnit = (name: string, value: string | null): string => inWords(name, value ?? "") || value || "–";
