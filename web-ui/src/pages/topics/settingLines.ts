// Parses settings from text, one name=value per line.
import { withoutUnit } from "../settings/units";

export interface SettingLines {
  settings: Record<string, string>;
  /** The error in the first invalid line; null if all lines are valid. */
  problem: string | null;
}

export function readSettings(text: string): SettingLines {
  const settings: Record<string, string> = {};
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const words = line.trim();
    if (words === "") continue;
    const equals = words.indexOf("=");
    if (equals <= 0) return { settings, problem: `Line ${index + 1}: expected name=value` };
    const name = words.slice(0, equals).trim();
    if (name in settings) return { settings, problem: `Line ${index + 1}: ${name} is set twice` };
    settings[name] = withoutUnit(name, words.slice(equals + 1));
  }
  return { settings, problem: null };
}

export const settingPairs = (settings: Record<string, string>): string[] =>
  Object.entries(settings).map(([name, value]) => `${name}=${value}`);

export const writeSettings = (settings: Record<string, string>): string => settingPairs(settings).join("\n");

/** The settings that differ from those before. One that was removed is null. */
export function changedSettings(
  before: Record<string, string>,
  after: Record<string, string>,
): Record<string, string | null> {
  const names = Object.keys({ ...before, ...after }).filter((name) => before[name] !== after[name]);
  return Object.fromEntries(names.map((name) => [name, after[name] ?? null]));
}
