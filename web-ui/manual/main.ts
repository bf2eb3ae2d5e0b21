import "../src/design/tokens.css";
import "./manual.css";
import { searchOf, type Section } from "./search";

const root = new URL(".", document.querySelector<HTMLAnchorElement>("#home")!.href);
const input = document.querySelector("input")!;
const results = document.querySelector<HTMLElement>("#results")!;
const summary = results.querySelector("p")!;
let search: Promise<(query: string) => Section[]> | undefined;

async function loadSections(): Promise<Section[]> {
  const response = await fetch(new URL("sections.json", root));
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}

function itemOf({ id, page, title, text }: Section): HTMLElement {
  const link = document.createElement("a");
  link.href = new URL(id, root).href;
  link.textContent = page === title ? page : `${page} › ${title}`;
  const item = document.createElement("li");
  item.append(link, text);
  return item;
}

async function show(): Promise<void> {
  results.hidden = input.value.trim() === "";
  if (results.hidden) return;
  scrollTo(0, 0);
  summary.textContent = "Searching …";
  try {
    search ??= loadSections().then(searchOf);
    const found = (await search)(input.value);
    results.querySelector("ol")!.replaceChildren(...found.map(itemOf));
    summary.textContent = `${found.length === 0 ? "No results" : "Results"} for “${input.value}”`;
  } catch (failure) {
    search = undefined;
    summary.textContent = `The search index could not be loaded (${String(failure)}). Press Enter to retry.`;
  }
}

input.addEventListener("input", () => void show());
input.form!.addEventListener("submit", (event) => {
  event.preventDefault();
  void show().then(() => results.querySelector("a")?.focus());
});
// A link into this page needs the article, which the results hide.
document.addEventListener("click", ({ target }) => {
  if (target instanceof HTMLAnchorElement && target.pathname === location.pathname) results.hidden = true;
});
document.addEventListener("keydown", (event) => {
  const isCtrlK = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "k";
  if (!isCtrlK && (event.key !== "/" || event.target === input)) return;
  event.preventDefault();
  input.focus();
  input.select();
});
document.querySelector<HTMLElement>("#dashboard")!.hidden = !root.pathname.endsWith("/ui/manual/");
