import { decode, ExtData } from "@msgpack/msgpack";
import { jsonOfValue, NAME_MARK, type SpecialOf } from "./packedValue";
import type { ReadBytes } from "./reading";

const specialOf: SpecialOf = (value) =>
  value instanceof ExtData
    ? {
        named: [
          ["type", value.type],
          ["data", value.data],
        ],
      }
    : null;

const nameOf = (key: unknown) => NAME_MARK + (typeof key === "string" ? key : jsonOfValue(key, specialOf));

export const readMsgpack: ReadBytes = (bytes) => {
  try {
    return {
      kind: "json",
      json: jsonOfValue(decode(bytes, { useBigInt64: true, mapKeyConverter: nameOf }), specialOf),
    };
  } catch (failure) {
    return {
      kind: "bytes",
      bytes,
      why: `not MessagePack: ${failure instanceof Error ? failure.message : String(failure)}`,
    };
  }
};
