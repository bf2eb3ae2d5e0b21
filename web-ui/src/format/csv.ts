/** Spreadsheets evaluate a cell that starts with one of these characters, unless it is a number. */
const FORMULA = /^(?![+-]?\d+(?:\.\d+)?(?:e[+-]?\d+)?$)[=+\-@\t\r]/i;

/** A CSV field (RFC 4180). An empty string is quoted, to distinguish it from null. */
export function rawCsvField(text: string): string {
  return text === "" || /[",\r\n]|^\s|\s$/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** A CSV field with an apostrophe before any formula. */
export function csvField(value: string): string {
  return rawCsvField(FORMULA.test(value) ? `'${value}` : value);
}
