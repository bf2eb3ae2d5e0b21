import MiniSearch from "minisearch";
import { stemmer } from "stemmer";

export interface Section {
  /** The URL, relative to the manual's root. */
  id: string;
  page: string;
  title: string;
  text: string;
}

const RESULTS_MAX = 15;
const EXCERPT_CHARS_MAX = 320;
const COMMON_WORDS = new Set(
  "a an and are be can do does for happens how i if in is it my of on or should the to we what when where which why with".split(
    " ",
  ),
);

/** A name such as `retention.ms` is a term, and so is each of its parts. */
const tokenize = (text: string): string[] => [
  ...(text.match(/\w+(?:[._-][a-z]\w*)+/gi) ?? []),
  ...(text.match(/[\p{L}\d]+/gu) ?? []),
];

/** Stems that people search for, and those that the manual uses. */
const SYNONYMS = new Map(
  Object.entries({
    messag: "record",
    kept: "keep",
    sent: "send",
    written: "write",
    lost: "lose",
    ssl: "tl",
    ram: "memori",
  }),
);

const stem = (word: string): string => SYNONYMS.get(stemmer(word)) ?? stemmer(word);

const processTerm = (word: string): string | null => (COMMON_WORDS.has(word.toLowerCase()) ? null : stem(word));

/** A question about keeping records finds retention, but not the reverse. */
const indexTerm = (word: string): string | string[] | null =>
  word.toLowerCase() === "retention" ? [stem(word), "keep"] : processTerm(word);

/** Most questions are about a task, and few about a file format or an earlier release. */
const weightOf = (id: string): number =>
  /^(formats|examples|CHANGELOG)/.test(id) ? 0.3 : id.startsWith("reference/") ? 0.65 : 1;

/** The line with the most terms. */
function excerpt(text: string, terms: string[]): string {
  const scored = text.split("\n").map((line) => {
    const words = new Set(tokenize(line).map(processTerm));
    return { line, score: terms.filter((term) => words.has(term)).length };
  });
  const { line } = scored.reduce((best, each) => (each.score > best.score ? each : best));
  return line.length > EXCERPT_CHARS_MAX ? `${line.slice(0, EXCERPT_CHARS_MAX)} …` : line;
}

/** The search returns the best sections first, each with an excerpt as its text. */
export function searchOf(sections: Section[]): (query: string) => Section[] {
  const fields = ["page", "title", "text"];
  const index = new MiniSearch<Section>({ fields, storeFields: fields, tokenize, processTerm: indexTerm });
  index.addAll(sections);
  return (query) =>
    index
      .search(query, {
        processTerm,
        boost: { title: 2 },
        boostDocument: weightOf,
        prefix: (_term, at, all) => at === all.length - 1,
        fuzzy: (term) => (term.length > 5 ? 1 : false),
        weights: { fuzzy: 0.1, prefix: 0.1 },
      })
      .slice(0, RESULTS_MAX)
      .map(({ id, page, title, text, terms }) => ({ id, page, title, text: excerpt(text, terms) }));
}
