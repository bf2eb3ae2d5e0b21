/**
 * Splits a search into its conditions and texts, which are joined by &&. A && within quotes is text. The server
 * interprets each part.
 */
export function expressionsOf(typed: string | undefined): string[] {
  const parts = typed?.match(/(?:"[^"]*"|(?!\s&&\s)[\s\S])+/g) ?? [];
  return parts.map((part) => part.replace(/^\s*&&\s/, "").trim()).filter((part) => part !== "");
}

/** A search with JSON such as `"id": 1`, without the white space between its tokens. Other searches are unchanged. */
export function withoutLayout(typed: string): string {
  const parts = expressionsOf(typed);
  const compact = parts.map((part) =>
    /^[\s[{]*"[^"]*"\s*:/.test(part) ? part.replace(/("(?:[^"\\]|\\.)*(?:"|$))|\s+/g, "$1") : part,
  );
  return compact.every((part, index) => part === parts[index]) ? typed : compact.join(" && ");
}
