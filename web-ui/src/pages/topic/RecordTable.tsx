import { type ReactNode, useMemo, useState } from "react";
import { identity, type StoredRecord, viewOf } from "../../api/records";
import { preview } from "../../decode/layout";
import { type Reading, readForCell } from "../../decode/reading";
import { useDates } from "../../decode/useDates";
import type { RecordReader } from "../../decode/useReader";
import { type Column, Table } from "../../design/Table";
import { clock, clockMs, dateTime, day, hasTime, recordTime } from "../../format/times";
import { at } from "../../json/pointer";
import { datum, inOneLine } from "../../json/source";
import { FormatHint } from "./FormatHint";
import type { ListProps } from "./listProps";
import styles from "./Records.module.css";
import { useNarrow } from "../../design/useWide";

/** The number of records sampled to guess a common format. */
const SAMPLED_RECORDS = 10;

interface RecordTableProps extends Omit<ListProps, "onColumns"> {
  records: StoredRecord[];
  empty: ReactNode;
}

export function RecordTable({
  records,
  reader,
  fields,
  formats,
  selected,
  onSelect,
  onFormats,
  empty,
}: RecordTableProps) {
  const [today] = useState(() => day(Date.now()));
  const hasDays = records.some(({ timestamp }) => hasTime(timestamp) && day(Date.parse(timestamp)) !== today);
  const named = fields.join();
  const isNarrow = useNarrow();
  const withDates = useDates(records, formats);
  const [keys, values] = useMemo(() => {
    const sampled = records.slice(0, SAMPLED_RECORDS);
    const isThere = ({ kind }: Reading) => kind !== "none";
    return [
      sampled.map((record) => readForCell(viewOf(record, "key"), () => reader.key(record))).filter(isThere),
      sampled.map((record) => readForCell(viewOf(record, "value"), () => reader.value(record))).filter(isThere),
    ];
  }, [records, reader]);
  const hasLongKeys = keys.some(({ kind }) => kind === "json");
  const columns = useMemo(() => {
    const all = columnsOf(
      { key: (record) => reader.key(withDates(record)), value: (record) => reader.value(withDates(record)) },
      named === "" ? [] : named.split(/,(?=\/)/),
      { hasDays, hasLongKeys, isNarrow },
    );
    // If only some columns are visible, these are more useful than the record's position.
    return isNarrow
      ? [...all.filter(({ key }) => !PLACE.includes(key)), ...all.filter(({ key }) => PLACE.includes(key))]
      : all;
  }, [reader, withDates, named, hasDays, hasLongKeys, isNarrow]);
  return (
    <>
      <div className={styles.hint}>
        {formats.keyAs === undefined && (
          <FormatHint of="keys" readings={keys} onFormat={(keyAs) => onFormats({ keyAs })} />
        )}
        {formats.as === undefined && <FormatHint of="values" readings={values} onFormat={(as) => onFormats({ as })} />}
      </div>
      <Table
        label="Records"
        columns={columns}
        count={records.length}
        rowAt={(index) => records[index]}
        keyAt={(index) => (records[index] === undefined ? index : identity(records[index]))}
        height="max(360px, calc(100vh - 350px))"
        rowHeight={30}
        onRow={onSelect}
        isMarked={(record) => selected === identity(record)}
        empty={empty}
      />
    </>
  );
}

const PLACE = ["partition", "offset"];

interface Layout {
  hasDays: boolean;
  hasLongKeys: boolean;
  isNarrow: boolean;
}

function columnsOf(
  reader: RecordReader,
  fields: string[],
  { hasDays, hasLongKeys, isNarrow }: Layout,
): Column<StoredRecord>[] {
  const valueOf = (record: StoredRecord) => readForCell(viewOf(record, "value"), () => reader.value(record));
  const time = (ms: number) => {
    if (isNarrow) return hasDays ? `${day(ms).slice("2026-".length)} ${clock(ms)}` : clock(ms);
    return hasDays ? dateTime(ms) : clockMs(ms);
  };
  return [
    {
      key: "time",
      title: "Time",
      width: isNarrow ? (hasDays ? "98px" : "60px") : hasDays ? "172px" : "96px",
      cell: ({ timestamp }) => <time title={recordTime(timestamp)}>{recordTime(timestamp, time)}</time>,
    },
    {
      key: "partition",
      title: "Partition",
      width: "62px",
      numeric: true,
      cell: (record) => <span className="soft">{record.partition}</span>,
    },
    {
      key: "offset",
      title: "Offset",
      width: "92px",
      numeric: true,
      cell: (record) => <span className={styles.offset}>{record.offset}</span>,
    },
    {
      key: "key",
      title: "Key",
      width: isNarrow ? (hasLongKeys ? "220px" : "76px") : `minmax(96px, ${hasLongKeys ? 1 : 0.25}fr)`,
      cell: (record) => <Cell reading={readForCell(viewOf(record, "key"), () => reader.key(record))} none="–" />,
    },
    ...fields.map((field): Column<StoredRecord> => ({
      key: field,
      title: field.slice(1),
      hint: field,
      width: "minmax(110px, 0.3fr)",
      cell: (record) => <FieldCell reading={valueOf(record)} field={field} />,
    })),
    {
      key: "value",
      title: "Value",
      width: isNarrow ? "minmax(160px, 1fr)" : "minmax(200px, 1fr)",
      cell: (record) => <Cell reading={valueOf(record)} none="tombstone" />,
    },
  ];
}

function Cell({ reading, none }: { reading: Reading; none: string }) {
  if (reading.kind === "none") return <span className={`${styles.data} ${styles.none}`}>{none}</span>;
  return <span className={styles.data}>{preview(reading)}</span>;
}

/** A string without its quotes, or any other value unchanged. */
export function fieldText(reading: Reading, field: string): string | null {
  const source = reading.kind === "json" ? at(reading.json, field) : undefined;
  if (source === undefined) return null;
  const value = datum(source);
  return typeof value === "string" ? value : inOneLine(source);
}

function FieldCell({ reading, field }: { reading: Reading; field: string }) {
  const text = fieldText(reading, field);
  return text === null ? <span className={styles.none}>–</span> : <span className={styles.data}>{text}</span>;
}
