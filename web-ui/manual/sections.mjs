/** @type {Record<string, string>} */
const ENTITIES = { "&lt;": "<", "&gt;": ">", "&quot;": '"', "&amp;": "&" };

/** @param {string} html */
const textOf = (html) =>
  html
    .replaceAll(/<\/t[dh]>\n(?=<t[dh])/g, " · ")
    .replaceAll(/<figure.*?<\/figure>|<[^>]*>/gs, "")
    .replaceAll(/&\w+;/g, (entity) => ENTITIES[entity] ?? entity)
    .replaceAll(/\n\s+/g, "\n")
    .trim();

/**
 * Divides a rendered page at its headings. Each paragraph or table row becomes a line.
 * @param {string} path
 * @param {string} html
 * @returns {import("./search").Section[]}
 */
export function sectionsOf(path, html) {
  const parts = [...html.matchAll(/<h(\d) id="([^"]*)">(.*?)<\/h\1>(.*?)(?=<h\d id=|$)/gs)];
  const page = textOf(parts[0]?.[3] ?? path);
  return parts.map(([, level, anchor, title = "", body = ""]) => ({
    id: level === "1" ? path : `${path}#${anchor}`,
    page,
    title: textOf(title),
    text: textOf(body),
  }));
}
