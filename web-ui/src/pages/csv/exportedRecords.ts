// Prepares the lines of a JSON export for a topic. They stay text, so that numbers keep their digits.
import { linesOf } from "../../api/recordImport";
import { isJson } from "../../decode/reading";
import { membersOf } from "../../json/source";

export interface Placement {
  keepsPartitions: boolean;
  keepsTimestamps: boolean;
}

/** @throws for the first line that is not a JSON object */
export function recordLines(text: string, { keepsPartitions, keepsTimestamps }: Placement): string[] {
  // The decoded copies are only for readers of the file.
  const omitted = new Set([
    "key_json",
    "value_json",
    ...(keepsPartitions ? [] : ["partition"]),
    ...(keepsTimestamps ? [] : ["timestamp"]),
  ]);
  return linesOf(text.replace(/^\ufeff/, "")).map((line, index) => {
    if (!line.trimStart().startsWith("{") || !isJson(line))
      throw new Error(`Record ${index + 1} is not a JSON object on one line. Select a file from Save JSON.`);
    const fields = membersOf(line).filter(([name]) => !omitted.has(name));
    return `{${fields.map(([name, json]) => `${JSON.stringify(name)}:${json}`).join(",")}}`;
  });
}
