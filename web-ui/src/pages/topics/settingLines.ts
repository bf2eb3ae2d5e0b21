// Settings as people write them in a text: one in a line, as name=value.

export interface SettingLines {
  settings: Record<string, string>;
  /** What the first line that is none lacks; null when all are understood. */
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
    settings[name] = words.slice(equals + 1).trim();
  }
  return { settings, problem: null };
}

export const writeSettings = (settings: Record<string, string>): string =>
  Object.entries(settings)
    .map(([name, value]) => `${name}=${value}`)
    .join("\n");
