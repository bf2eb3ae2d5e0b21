import type { MirrorLag, MirrorSource } from "../../api/types";
import type { Signal } from "../../design/Status";
import { plural } from "../../format/numbers";
import { seconds } from "../../format/times";

export function mirrorSignal({ state }: Pick<MirrorSource, "state">): Signal {
  if (state === "running") return "ok";
  return state === "unknown" || state === "starting" || state === "promoted" ? "off" : "warn";
}

/** The parts of a lag that are known. */
export function mirrorLag({ lagRecords, lagSeconds }: MirrorLag): string {
  const known = [
    ...(lagRecords == null ? [] : [plural(lagRecords, "record")]),
    ...(lagSeconds == null ? [] : [seconds(lagSeconds)]),
  ];
  return known.length === 0 ? "unknown" : known.join(", ");
}
