import { decode, Tag } from "cbor2";
import { jsonOfValue, type SpecialOf } from "./packedValue";
import type { ReadBytes } from "./reading";

const specialOf: SpecialOf = (value) =>
  value instanceof Tag
    ? {
        named: [
          ["tag", value.tag],
          ["value", value.contents],
        ],
      }
    : null;

export const readCbor: ReadBytes = (bytes) => {
  try {
    return { kind: "json", json: jsonOfValue(decode(bytes, { preferMap: true }), specialOf) };
  } catch (failure) {
    return { kind: "bytes", bytes, why: `not CBOR: ${failure instanceof Error ? failure.message : String(failure)}` };
  }
};
