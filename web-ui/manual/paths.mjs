/**
 * A file's path in the site. Programs become text files, so that a browser shows them and does not run them.
 * @param {string} path
 * @returns {string}
 */
export function outputPath(path) {
  if (path.endsWith(".md")) return path.replace(/(^|\/)README\.md$/, "$1index.md").replace(/md$/, "html");
  return /\.(png|txt)$/.test(path) ? path : `${path}.txt`;
}
