// The settings of one or several brokers, with one row per name.
import type { BrokerSetting } from "../../api/brokerSettings";

export interface SettingRow {
  name: string;
  /** As reported by the first broker. All brokers report the same default and description. */
  about: BrokerSetting;
  /** The setting on every broker, by id. */
  each: BrokerSetting[];
}

export const SHOWN = ["used", "set", "all"] as const;
export type Shown = (typeof SHOWN)[number];

/** Sorted by name, with explicitly set ones first, because users look for those. */
export function settingRows(settings: BrokerSetting[]): SettingRow[] {
  const rows = new Map<string, SettingRow>();
  for (const setting of settings) {
    const row = rows.get(setting.name);
    if (row === undefined) rows.set(setting.name, { name: setting.name, about: setting, each: [setting] });
    else row.each.push(setting);
  }
  return [...rows.values()].toSorted(
    (left, right) => Number(isGiven(right)) - Number(isGiven(left)) || left.name.localeCompare(right.name),
  );
}

/** Whether the setting was changed at run time. */
const isGiven = (row: SettingRow): boolean => row.each.some((setting) => setting.source.startsWith("DYNAMIC_"));

export function isShown(row: SettingRow, shown: Shown, q: string): boolean {
  const text = q.trim().toLowerCase();
  const isFound = row.name.includes(text) || (row.about.documentation ?? "").toLowerCase().includes(text);
  if (!isFound || shown === "all") return isFound;
  return shown === "set" ? row.each.some((setting) => !setting.is_default) : row.about.has_effect !== false;
}

/** The value that all brokers have; undefined if they differ, and null if it is hidden. */
export function commonValue(row: SettingRow): string | null | undefined {
  return row.each.every((setting) => setting.value === row.about.value) ? row.about.value : undefined;
}

/** Values that differ, each with its brokers: "86400000 on broker 3, 604800000 on the others". */
export function differingValues(row: SettingRow): string {
  const brokers = new Map<string, number[]>();
  for (const { value, broker_id: id } of row.each) brokers.set(value ?? "", [...(brokers.get(value ?? "") ?? []), id]);
  const rarest = [...brokers].toSorted(([, left], [, right]) => left.length - right.length);
  return rarest
    .map(
      ([value, ids], index) =>
        `${value} on ${index === rarest.length - 1 && ids.length > 1 ? "the others" : `broker ${ids.join(", ")}`}`,
    )
    .join(", ");
}

/** The value on all brokers without an override; empty if their files differ. */
export function valueOfAll(row: SettingRow): string {
  const values = new Set(row.each.filter((setting) => setting.source !== RUN_TIME[0]).map((setting) => setting.value));
  return values.size === 1 ? ([...values][0] ?? "") : "";
}

const RUN_TIME = ["DYNAMIC_BROKER_CONFIG", "DYNAMIC_DEFAULT_BROKER_CONFIG"];

/** The value that was set for this broker, or for all brokers if none is selected; null if there is none. */
export const overrideOf = (setting: BrokerSetting, broker: string | undefined): string | null =>
  setting.synonyms.find((each) => each.name === setting.name && each.source === RUN_TIME[broker === undefined ? 1 : 0])
    ?.value ?? null;

/** The default can be that of another name, with another unit: `log.retention.ms` has that of `log.retention.hours`. */
export const defaultOf = (setting: BrokerSetting): { name: string; value: string | null } | undefined =>
  setting.synonyms.find((each) => each.source === "DEFAULT_CONFIG");
