// Guesses the format of non-text bytes. Guesses are shown as questions, because several formats can have the same
// bytes.
import type { Format } from "../../decode/formats";
import { preview } from "../../decode/layout";
import { mayBeNumber, PLAIN, type Reading } from "../../decode/reading";
import type { PackedReaders } from "../../decode/usePacked";

export interface Guess {
  format: Format;
  words: string;
}

const isDocument = (reading: Reading) =>
  reading.kind === "json" && /^[[{]/.test(reading.json) && reading.json.length > "{}".length;

export function guessesOf(reading: Reading, packed: PackedReaders): Guess[] {
  if (reading.kind !== "bytes") return [];
  const guesses: Guess[] = [];
  if (mayBeNumber(reading)) {
    guesses.push({ format: "number", words: `the number ${preview(PLAIN.number(reading.bytes))}` });
    const float = preview(PLAIN.float(reading.bytes));
    if (isLikelyFloat(Number(float))) guesses.push({ format: "float", words: `the float ${float}` });
  }
  if (isDocument(packed.msgpack(reading.bytes))) guesses.push({ format: "msgpack", words: "MessagePack" });
  if (isDocument(packed.cbor(reading.bytes))) guesses.push({ format: "cbor", words: "CBOR" });
  return guesses;
}

/** The formats that are possible for all the values. */
export function sharedGuesses(readings: Reading[], packed: PackedReaders): Format[] {
  const [first = [], ...others] = readings.map((reading) => guessesOf(reading, packed).map(({ format }) => format));
  return first.filter((format) => others.every((each) => each.includes(format)));
}

/** Read as floats, small integers are close to zero, and random bytes are usually huge. */
const isLikelyFloat = (value: number) => Math.abs(value) > 1e-9 && Math.abs(value) < 1e15;
