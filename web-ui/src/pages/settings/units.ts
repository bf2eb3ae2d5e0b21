// Converts durations and sizes with a unit, as the command line does.

const MS: Record<string, bigint> = {
  ms: 1n,
  s: 1_000n,
  m: 60_000n,
  min: 60_000n,
  h: 3_600_000n,
  d: 86_400_000n,
  w: 604_800_000n,
};
const DURATION_PART = /(\d+)(?:\.(\d+))?\s*(ms|min|[smhdw])\s*/g;
const SIZE = /^(\d+)(?:\.(\d+))?\s*(?:([kmgt])(i?))?b?$/i;

const isDuration = (name: string): boolean => /\.ms(\.|$)/.test(name);
const isSize = (name: string): boolean => /\.bytes(\.|$)/.test(name);

/** Null if the setting has no unit. */
export const unitExamples = (name: string): string | null =>
  isDuration(name) ? "2d, 12h or 30m" : isSize(name) ? "10GB or 512MiB" : null;

/** The value for the API. Text without a unit that fits the setting's name is unchanged, so that the gateway judges it. */
export function withoutUnit(name: string, typed: string): string {
  const text = typed.trim();
  if (!/[a-z]/i.test(text)) return text;
  return String((isDuration(name) ? milliseconds(text) : isSize(name) ? bytes(text) : null) ?? text);
}

/** Units are lower case, because M could mean months. */
function milliseconds(text: string): bigint | null {
  if (text.replace(DURATION_PART, "") !== "") return null;
  return [...text.matchAll(DURATION_PART)].reduce(
    (sum, [, whole, fraction, unit]) => sum + times(MS[unit!]!, whole!, fraction),
    0n,
  );
}

/** KB, MB, GB and TB are decimal; KiB, MiB, GiB and TiB are binary. */
function bytes(text: string): bigint | null {
  const parts = SIZE.exec(text);
  if (parts === null) return null;
  const [, whole, fraction, prefix, binary] = parts;
  const power = prefix === undefined ? 0 : 1 + "kmgt".indexOf(prefix.toLowerCase());
  return times((binary ? 1_024n : 1_000n) ** BigInt(power), whole!, fraction);
}

const times = (unit: bigint, whole: string, fraction = ""): bigint =>
  (BigInt(whole + fraction) * unit) / 10n ** BigInt(fraction.length);
