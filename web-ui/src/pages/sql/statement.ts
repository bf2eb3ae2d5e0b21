// Editing operations on a statement.

/** SQL's reserved words. */
const RESERVED = new Set(
  "all analyse analyze and any array as asc asymmetric both case cast check collate column constraint create default deferrable desc describe distinct do else end except false fetch for foreign from group having in initially intersect into lambda lateral leading limit not null offset on only or order pivot placing primary qualify references returning select show some summarize symmetric table then to trailing true union unique unpivot using variadic when where window with".split(
    " ",
  ),
);

/** A topic name as an SQL identifier. */
export function tableName(topic: string): string {
  return /^[a-z_]\w*$/i.test(topic) && !RESERVED.has(topic.toLowerCase()) ? topic : `"${topic.replaceAll('"', '""')}"`;
}

/** Replaces the selection with a topic name. If the text is empty, creates a statement that reads the topic. */
export function withTopic(text: string, from: number, to: number, topic: string): { text: string; cursor: number } {
  if (text.trim() === "") {
    const whole = `select * from ${tableName(topic)} limit 100`;
    return { text: whole, cursor: whole.length };
  }
  const before = text.slice(0, from);
  const after = text.slice(to);
  const word = `${/(?:^|[\s(,])$/.test(before) ? "" : " "}${tableName(topic)}${/^(?:$|[\s),;])/.test(after) ? "" : " "}`;
  return { text: before + word + after, cursor: from + word.length };
}

/**
 * The token that the engine's error points to, located by the line that the message quotes; null if it points to none.
 */
export function faultIn(sql: string, message: string): { from: number; to: number } | null {
  const found = /^LINE (\d+): (.*)\n( *)\^/m.exec(message);
  if (found === null) return null;
  const [, number = "", excerpt = "", blanks = ""] = found;
  const lines = sql.split("\n");
  const line = lines[Number(number) - 1];
  // The message quotes only part of a long line, with dots where it is truncated.
  const begin = line?.indexOf(excerpt.replace(/^\.{3}/, "").replace(/\.{3}$/, "")) ?? -1;
  if (line === undefined || begin < 0) return null;
  const column = begin + blanks.length - `LINE ${number}: `.length - (excerpt.startsWith("...") ? 3 : 0);
  const word = /^(?:"[^"]*"|\w+|.)/.exec(line.slice(column))?.[0] ?? "";
  const from = lines.slice(0, Number(number) - 1).reduce((sum, each) => sum + each.length + 1, 0) + column;
  return { from, to: from + word.length };
}

export interface Example {
  name: string;
  sql: string;
}

export function examplesFor(topic: string): Example[] {
  const table = tableName(topic);
  return [
    { name: "Newest records", sql: `select * from ${table} order by timestamp desc limit 100` },
    { name: "Columns", sql: `describe ${table}` },
    {
      name: "Records per minute in the last hour",
      sql: `select date_trunc('minute', timestamp) as minute, count(*) as records\nfrom ${table}\nwhere timestamp > now() - interval 1 hour\ngroup by 1 order by 1`,
    },
    {
      name: "Most frequent keys",
      sql: `select key, count(*) as records\nfrom ${table}\ngroup by 1 order by 2 desc limit 20`,
    },
  ];
}
