import { outputPath } from "./paths.mjs";

/** @typedef {{ id: string, title: string }} Link */
/** @typedef {{ name: string, pages: Link[] }} Chapter */

/** @param {string} text */
const escaped = (text) => text.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * The navigation is the manual's index: its headings, and the titles of the pages that each links to.
 * @param {(path: string) => string} read
 * @returns {Chapter[]}
 */
export const chaptersOf = (read) =>
  read("README.md")
    .split(/^## /m)
    .slice(1)
    .map((chapter) => ({
      name: chapter.slice(0, chapter.indexOf("\n")),
      pages: [...chapter.matchAll(/\]\(([^)]+\.md)\)/g)].map(([, path = ""]) => ({
        id: outputPath(path),
        title: /^# (.*)/m.exec(read(path))?.[1]?.replaceAll("`", "") ?? path,
      })),
    }));

/**
 * @param {{ path: string, content: string, sections: Link[], chapters: Chapter[], version: string }} parts
 * @returns {string}
 */
export function page({ path, content, sections, chapters, version }) {
  const root = "../".repeat(path.split("/").length - 1);
  /** @param {Link[]} links */
  const list = (links) =>
    links
      .map(
        ({ id, title }) => `<a href="${root}${id}"${id === path ? ' aria-current="page"' : ""}>${escaped(title)}</a>`,
      )
      .join("\n");
  /** @param {Chapter} chapter */
  const folded = ({ name, pages }) =>
    `<details${pages.some(({ id }) => id === path) ? " open" : ""}><summary>${escaped(name)}</summary>${list(pages)}</details>`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(sections[0]?.title ?? path)} · Taffrail</title>
<link rel="icon" href="${root}mark.svg">
<link rel="stylesheet" href="${root}manual.css">
<script src="${root}theme.js"></script>
<script type="module" src="${root}manual.js"></script>
<header>
<a href="${root}index.html" id="home"><img src="${root}mark.svg" alt="" width="24" height="24">Taffrail ${version} manual</a>
<form role="search"><input type="search" aria-label="Search the manual" placeholder="Search the manual" autocomplete="off"></form>
<a href="${root}../" id="dashboard" hidden>Dashboard</a>
</header>
<main>
<section id="results" aria-label="Search results" hidden><p role="status"></p><ol></ol></section>
<article>${content}</article>
</main>
<nav id="chapters" aria-label="Chapters">${chapters.map(folded).join("\n")}</nav>
<nav id="sections" aria-label="On this page">${list(sections.slice(1))}</nav>
</html>
`;
}
