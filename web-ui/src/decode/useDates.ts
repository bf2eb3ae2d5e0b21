import { useQueries, type UseQueryResult } from "@tanstack/react-query";
import { useMemo } from "react";
import type { Decoded, StoredRecord } from "../api/records";
import { languageOf, readSchemaById, SCHEMAS_KEY } from "../api/schemas";
import { datesOf, type ShowDates } from "./avroDates";
import type { Format } from "./formats";

/** Limits the requests for one list. */
const SCHEMAS_MAX = 50;
/** Larger values are not rewritten, because that would block the page. */
const JSON_CHARS_MAX = 1_000_000;

interface SchemaDates {
  id: number;
  show: ShowDates | null;
}

/** Protobuf and JSON Schema need no conversion: their dates are text in JSON. */
export const datesQuery = (id: number) => ({
  queryKey: [...SCHEMAS_KEY, "dates", id],
  queryFn: async ({ signal }: { signal: AbortSignal }): Promise<SchemaDates> => {
    const schema = await readSchemaById(id, signal);
    return { id, show: languageOf(schema) === "AVRO" ? datesOf(schema.schema) : null };
  },
  staleTime: "static" as const,
});

const loaded = (results: UseQueryResult<SchemaDates>[]) => results.flatMap(({ data }) => data ?? []);

function converter(
  schemas: SchemaDates[],
  keyFormat: Format,
  valueFormat: Format,
): (record: StoredRecord) => StoredRecord {
  const copies = new WeakMap<StoredRecord, StoredRecord>();
  const convert = (decoded: Decoded | null, format: Format): Decoded | null => {
    if (decoded === null || format !== "auto" || decoded.json.length > JSON_CHARS_MAX) return decoded;
    const json = schemas.find(({ id }) => id === decoded.schemaId)?.show?.(decoded.json) ?? decoded.json;
    return json === decoded.json ? decoded : { ...decoded, json };
  };
  return (record) => {
    const copy = copies.get(record) ?? {
      ...record,
      decodedKey: convert(record.decodedKey, keyFormat),
      decodedValue: convert(record.decodedValue, valueFormat),
    };
    copies.set(record, copy);
    return copy;
  };
}

/**
 * Returns a function that gives a copy of a record with dates in place of their numbers. The copy is for display only.
 * A key or value for which the user has selected a format keeps its numbers.
 */
export function useDates(
  records: StoredRecord[],
  { keyAs = "auto", as = "auto" }: { keyAs?: Format | undefined; as?: Format | undefined } = {},
): (record: StoredRecord) => StoredRecord {
  const ids = new Set(
    records.flatMap(({ decodedKey, decodedValue }) =>
      [decodedKey?.schemaId ?? [], decodedValue?.schemaId ?? []].flat(),
    ),
  );
  const schemas = useQueries({ queries: [...ids].slice(0, SCHEMAS_MAX).map(datesQuery), combine: loaded });
  return useMemo(() => converter(schemas, keyAs, as), [schemas, keyAs, as]);
}
