import { renderMermaidSVG } from "beautiful-mermaid";
import { slug } from "github-slugger";
import anchor from "markdown-it-anchor";
import { existsSync, statSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { outputPath } from "./paths.mjs";

/**
 * An SVG in the colours of the page's theme, without the library's web font.
 * @param {string} source
 */
const diagram = (source) =>
  renderMermaidSVG(source, {
    bg: "var(--sheet)",
    fg: "var(--ink)",
    line: "var(--faint)",
    muted: "var(--soft)",
    font: "Arial",
    padding: 12,
    transparent: true,
  }).replaceAll(/@import url\([^)]*\);/g, "");

/**
 * Renders pages as a repository's host does: with the same anchors, diagrams, and links between files.
 * @param {import("markdown-it").MarkdownIt} markdown
 * @param {string} root
 * @param {(file: string) => void} publish receives each linked file that is not a page
 */
export function configureMarkdown(markdown, root, publish) {
  markdown.use(anchor, {
    slugify: (/** @type {string} */ title) => slug(title),
    tabIndex: false,
    permalink: anchor.permalink.headerLink(),
  });
  const { rules } = markdown.renderer;
  rules.fence = (tokens, at) => {
    const { info = "", content = "" } = tokens[at] ?? {};
    return info === "mermaid"
      ? `<figure tabindex="0">${diagram(content)}</figure>\n`
      : `<pre tabindex="0"><code>${markdown.utils.escapeHtml(content)}</code></pre>\n`;
  };
  rules.table_open = () => '<table tabindex="0">\n';
  markdown.core.ruler.push("links", ({ tokens, env }) => {
    const { inputPath } = /** @type {{ inputPath: string }} */ (env.page);
    const directory = dirname(inputPath);
    for (const attribute of tokens.flatMap((block) => block.children ?? []).flatMap((token) => token.attrs ?? [])) {
      if (!["href", "src"].includes(attribute[0]) || /^\w+:/.test(String(attribute[1]))) continue;
      attribute[1] = String(attribute[1]).replace(/^[^#]+/, (target) => {
        const isDirectory = statSync(join(directory, target), { throwIfNoEntry: false })?.isDirectory();
        const file = isDirectory ? join(target, "README.md") : target;
        if (!existsSync(join(directory, file)))
          throw new Error(`${inputPath} links to ${file}, which is not in the manual`);
        if (!file.endsWith(".md")) publish(relative(root, join(directory, file)));
        return outputPath(file);
      });
    }
  });
}
