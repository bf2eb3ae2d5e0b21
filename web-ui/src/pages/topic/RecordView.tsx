import { useQuery } from "@tanstack/react-query";
import { useCallback, useMemo } from "react";
import { headersOf, identity, readRecord, type StoredRecord } from "../../api/records";
import type { Format } from "../../decode/formats";
import { asStored, inFull, piecesOf } from "../../decode/layout";
import { PLAIN, read, type Reading, sizeOf } from "../../decode/reading";
import { useDates } from "../../decode/useDates";
import { usePacked } from "../../decode/usePacked";
import { type RecordReader, useReader } from "../../decode/useReader";
import { Button } from "../../design/Controls";
import { Pending } from "../../design/Pending";
import { bytes } from "../../format/numbers";
import { recordTime } from "../../format/times";
import { FormatChoice } from "./FormatChoice";
import { guessesOf } from "./guesses";
import { LongText } from "./LongText";
import styles from "./Record.module.css";

export interface Place {
  partition: number;
  offset: number;
}

export interface Formats {
  keyAs?: Format;
  as?: Format;
}

/**
 * Fetches a record by its position.
 * @param known the record, if the page already has it
 */
export function useRecord(topic: string, place: Place, known?: StoredRecord) {
  return useQuery({
    queryKey: ["record", topic, identity(place)],
    queryFn: ({ signal }) => readRecord(topic, place.partition, place.offset, signal),
    ...(known === undefined ? {} : { initialData: known }),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    structuralSharing: false,
  });
}

export interface RecordViewProps {
  record: ReturnType<typeof useRecord>;
  topic: string;
  formats: Formats;
  onFormats: (change: { keyAs?: Format | undefined; as?: Format | undefined }) => void;
}

/** A whole record: its metadata, headers, key and value. */
export function RecordView({ record, topic, formats, onFormats }: RecordViewProps) {
  const reader = useReader(topic, formats.keyAs, formats.as);
  if (record.data === undefined || reader === null) return <Pending of={record} rows={8} />;
  return <Parts record={record.data} reader={reader} formats={formats} onFormats={onFormats} />;
}

function Parts({
  record,
  reader,
  formats,
  onFormats,
}: { record: StoredRecord; reader: RecordReader } & Pick<RecordViewProps, "formats" | "onFormats">) {
  const [key, value] = useMemo(() => [reader.key(record), reader.value(record)] as const, [reader, record]);
  const shown = useDates([record], formats)(record);
  const [keyWithDates, valueWithDates] = useMemo(
    () =>
      [
        shown.decodedKey === record.decodedKey ? null : reader.key(shown),
        shown.decodedValue === record.decodedValue ? null : reader.value(shown),
      ] as const,
    [reader, record, shown],
  );
  const headers = headersOf(record);
  return (
    <>
      <dl className={styles.about}>
        <dt>Time</dt>
        <dd>{recordTime(record.timestamp)}</dd>
      </dl>
      {headers.length > 0 && (
        <section aria-label="Headers">
          <div className={styles.head}>
            <h3>Headers</h3>
          </div>
          <dl className={styles.about}>
            {headers.map(([name, value], index) => (
              <div key={`${index} ${name}`} className={styles.header}>
                <dt>{name}</dt>
                <dd className="mono">
                  {value === null ? <span className="soft">null</span> : inFull(read(value, PLAIN.auto))}
                </dd>
              </div>
            ))}
          </dl>
        </section>
      )}
      <Part
        of="Key"
        reading={key}
        withDates={keyWithDates}
        size={sizeOf(record.key)}
        schemaId={record.decodedKey?.schemaId}
        format={formats.keyAs}
        onFormat={(keyAs) => onFormats({ keyAs })}
      />
      <Part
        of="Value"
        reading={value}
        withDates={valueWithDates}
        size={sizeOf(record.value)}
        schemaId={record.decodedValue?.schemaId}
        format={formats.as}
        onFormat={(as) => onFormats({ as })}
      />
    </>
  );
}

interface PartProps {
  of: "Key" | "Value";
  reading: Reading;
  /** What is displayed instead of the reading, if that has dates. */
  withDates: Reading | null;
  size: number | null;
  schemaId: number | undefined;
  format: Format | undefined;
  onFormat: (format: Format | undefined) => void;
}

function Part({ of, reading, withDates, size, schemaId, format, onFormat }: PartProps) {
  const pieces = useCallback(() => piecesOf(withDates ?? reading), [withDates, reading]);
  return (
    <section aria-label={of}>
      <div className={styles.head}>
        <h3>{of}</h3>
        <span className="soft">{size === null ? (of === "Key" ? "none" : "null (tombstone)") : bytes(size)}</span>
        {schemaId !== undefined && <span className="soft">schema {schemaId}</span>}
        {size !== null && <FormatChoice of={of} label="read as" value={format} onChange={onFormat} />}
      </div>
      {reading.kind === "bytes" && reading.why !== undefined && (
        <p className={`${styles.note} ${styles.warning}`}>Shown as bytes: {reading.why}.</p>
      )}
      {reading.kind === "bytes" && reading.why === undefined && format === undefined && (
        <Guesses reading={reading} onFormat={onFormat} />
      )}
      {withDates !== null && (
        <p className={styles.note}>
          Dates and times are stored as numbers, which Copy keeps. Read as JSON to see them.
        </p>
      )}
      {size !== null && (
        <LongText
          isTable={reading.kind === "bytes"}
          pieces={pieces}
          label={of.toLowerCase()}
          size={bytes(size)}
          copied={() => asStored(reading)}
        />
      )}
    </section>
  );
}

const GUESSED_BYTES_MAX = 1_000_000;

function Guesses({ reading, onFormat }: { reading: Reading & { kind: "bytes" }; onFormat: (format: Format) => void }) {
  const isSmall = reading.bytes.length <= GUESSED_BYTES_MAX;
  const packed = usePacked(isSmall);
  const guesses = isSmall && packed !== undefined ? guessesOf(reading, packed) : [];
  if (guesses.length === 0) return null;
  return (
    <p className={styles.note}>
      These bytes may be
      {guesses.map(({ format, words }) => (
        <Button key={format} onClick={() => onFormat(format)}>
          {words}
        </Button>
      ))}
    </p>
  );
}
