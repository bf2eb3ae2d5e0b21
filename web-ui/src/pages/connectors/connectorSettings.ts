import { isJson } from "../../decode/reading";
import { membersOf } from "../../json/source";
import { readSettings, type SettingLines } from "../topics/settingLines";

/** Parses name=value lines, or JSON as Kafka Connect's REST API accepts it: the settings alone, or `{"name", "config"}`. */
export function readConnectorSettings(typed: string): SettingLines {
  const text = typed.trim();
  if (!/^[[{]/.test(text)) return readSettings(typed.replaceAll(/^[ \t]*#.*$/gm, ""));
  const invalid = (problem: string) => ({ settings: {}, problem });
  if (!text.startsWith("{") || !isJson(text)) return invalid("Expected one valid JSON object, or name=value lines");
  const outer = membersOf(text);
  const config = outer.find(([name, source]) => name === "config" && source.startsWith("{"))?.[1];
  const other = config === undefined ? undefined : outer.find(([name]) => name !== "name" && name !== "config");
  if (other !== undefined) return invalid(`The field ${other[0]} is not supported here. Use only name and config`);
  const settings: Record<string, string> = {};
  for (const [name, source] of config === undefined
    ? outer
    : [...membersOf(config), ...outer.filter(([each]) => each === "name")]) {
    if (/^[[{]/.test(source)) return invalid(`The value of ${name} must be a string`);
    if (source !== "null") settings[name] = source.startsWith('"') ? (JSON.parse(source) as string) : source;
  }
  return { settings, problem: null };
}
