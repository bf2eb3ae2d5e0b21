import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { type StoredRecord, viewOf } from "../api/records";
import { type Format, FORMATS } from "./formats";
import { bytesOf, PLAIN, read, type ReadBytes, type Reading } from "./reading";

export interface RecordReader {
  key(record: StoredRecord): Reading;
  value(record: StoredRecord): Reading;
}

const GROUPS_TOPIC = "__consumer_offsets";

/** These formats read the schema-decoded value, and the others read the raw bytes. */
const OF_TEXT: Format[] = ["auto", "json", "text"];

const keyOf = (record: StoredRecord, format: Format) => (OF_TEXT.includes(format) ? viewOf(record, "key") : record.key);
const valueOf = (record: StoredRecord, format: Format) =>
  OF_TEXT.includes(format) ? viewOf(record, "value") : record.value;

/** Decoders that most topics do not need are loaded on demand. */
async function load(format: Format): Promise<ReadBytes> {
  if (format === "msgpack") return (await import("./msgpack")).readMsgpack;
  if (format === "cbor") return (await import("./cbor")).readCbor;
  return PLAIN[format];
}

async function readerOf(topic: string, keyFormat: Format, valueFormat: Format): Promise<RecordReader> {
  const [readKey, readValue] = await Promise.all([load(keyFormat), load(valueFormat)]);
  const plain: RecordReader = {
    key: (record) => read(keyOf(record, keyFormat), readKey),
    value: (record) => read(valueOf(record, valueFormat), readValue),
  };
  if (topic !== GROUPS_TOPIC) return plain;
  const { readGroupKey, readGroupValue } = await import("./groupRecords");
  return {
    key: keyFormat === "auto" ? (record) => read(record.key, readGroupKey) : plain.key,
    value:
      valueFormat === "auto"
        ? (record) => read(record.value, (value) => readGroupValue(bytesOf(record.key), value))
        : plain.value,
  };
}

/** The URL may have been edited by hand. */
const known = (format: Format | undefined): Format => FORMATS.find((each) => each === format) ?? "auto";

/** Decodes keys and values in the selected formats; null while a decoder is loading. */
export function useReader(
  topic: string,
  keyFormat: Format | undefined,
  valueFormat: Format | undefined,
): RecordReader | null {
  const [key, value] = [known(keyFormat), known(valueFormat)];
  const isPlain = topic !== GROUPS_TOPIC && key in PLAIN && value in PLAIN;
  const plain = useMemo((): RecordReader | null => {
    if (!isPlain) return null;
    return {
      key: (record) => read(keyOf(record, key), PLAIN[key as keyof typeof PLAIN]),
      value: (record) => read(valueOf(record, value), PLAIN[value as keyof typeof PLAIN]),
    };
  }, [isPlain, key, value]);
  const loaded = useQuery({
    queryKey: ["reader", topic === GROUPS_TOPIC, key, value],
    queryFn: () => readerOf(topic, key, value),
    enabled: !isPlain,
    staleTime: "static",
  });
  return plain ?? loaded.data ?? null;
}
