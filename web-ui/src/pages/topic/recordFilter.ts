/**
 * Splits a search into its conditions and texts, which are joined by &&. A && within quotes is text. The server
 * interprets each part.
 */
export function expressionsOf(typed: string | undefined): string[] {
  const parts = typed?.match(/(?:"[^"]*"|(?!\s&&\s)[\s\S])+/g) ?? [];
  return parts.map((part) => part.replace(/^\s*&&\s/, "").trim()).filter((part) => part !== "");
}
