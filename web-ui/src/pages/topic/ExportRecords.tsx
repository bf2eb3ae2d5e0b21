import { useEffect, useRef, useState } from "react";
import { problemFrom } from "../../api/http";
import { type ReadQuery, readRecords, type StoredRecord } from "../../api/records";
import type { RecordReader } from "../../decode/useReader";
import { Bar } from "../../design/Bar";
import { Button } from "../../design/Controls";
import { Menu } from "../../design/Menu";
import { saveFile } from "../../design/saveFile";
import { grouped, plural } from "../../format/numbers";
import { EXPORT_CHARS_MAX, EXPORT_RECORDS_MAX, type ExportFormat, fileHead, fileLines, readOn } from "./recordExport";
import styles from "./Records.module.css";

const PAGE_RECORDS = 2_000;
const FORMATS = {
  jsonl: {
    label: "JSON",
    content: "JSON lines with the stored bytes",
    extension: "jsonl",
    type: "application/jsonl",
  },
  csv: { label: "CSV", content: "CSV with the values as displayed", extension: "csv", type: "text/csv" },
  rawCsv: {
    label: "raw CSV",
    content: "CSV without an apostrophe before formulas",
    extension: "csv",
    type: "text/csv",
  },
};

const ORDER = ["jsonl", "csv", "rawCsv"] as const;

interface ExportProps {
  topic: string;
  reader: RecordReader;
  /** The displayed records, in the order of the file. */
  listed: StoredRecord[];
  /** Whether they are the whole selection. Otherwise it is read from the query up to the end offsets. */
  isWhole: boolean;
  /** Describes the whole selection, such as "All matching records". */
  selection: string;
  query: Omit<ReadQuery, "limit">;
  ends: ReadonlyMap<number, bigint>;
}

/** Saves the listed records, or the whole selection up to a limit, as a file. If it is stopped, saves the records read so far. */
export function ExportRecords({ topic, reader, listed, isWhole, selection, query, ends }: ExportProps) {
  const [progress, setProgress] = useState<{ records: number; share: number } | null>(null);
  const [note, setNote] = useState<string | null>(null);
  const running = useRef<AbortController | null>(null);
  const asked = JSON.stringify(query);
  useEffect(() => {
    setNote(null);
    return () => running.current?.abort();
  }, [asked]);

  const save = (format: ExportFormat, parts: string[]) =>
    saveFile(`${topic}.${FORMATS[format].extension}`, FORMATS[format].type, parts);
  const saveListed = (format: ExportFormat) => {
    save(format, [fileHead(format), fileLines(format, listed, reader)]);
    setNote(`${plural(listed.length, "record")} saved`);
  };
  const saveSelection = async (format: ExportFormat) => {
    const stop = new AbortController();
    running.current = stop;
    const parts = [fileHead(format)];
    let [records, chars] = [0, 0];
    let end = "";
    setNote(null);
    setProgress({ records: 0, share: 0 });
    try {
      const ask = (from: string, partitions: number[] | undefined) =>
        readRecords(
          topic,
          { ...query, from, limit: PAGE_RECORDS, ...(partitions === undefined ? {} : { partition: partitions }) },
          stop.signal,
        );
      const stableEnds = async () => (await readRecords(topic, { from: "latest", limit: 1 }, stop.signal)).next;
      for await (const portion of readOn(ask, query.from, ends, query.to === undefined ? undefined : stableEnds)) {
        const kept = portion.records.slice(0, EXPORT_RECORDS_MAX - records);
        const lines = fileLines(format, kept, reader);
        parts.push(lines);
        records += kept.length;
        chars += lines.length;
        setProgress({ records, share: portion.share });
        if (stop.signal.aborted) break;
        if (portion.unread !== undefined)
          end = `. The file is incomplete: ${plural(portion.unread.offsets, "offset")} in ${plural(portion.unread.partitions.length, "partition")} cannot be read yet, probably because of an open transaction`;
        if ((records >= EXPORT_RECORDS_MAX || chars >= EXPORT_CHARS_MAX) && portion.share < 1) {
          end = ". The export limit was reached: narrow the selection, or read the rest with curl";
          break;
        }
      }
    } catch (failure) {
      if (!stop.signal.aborted) end = `. The export then failed: ${problemFrom(failure).detail}`;
    }
    running.current = null;
    setProgress(null);
    if (stop.signal.aborted && stop.signal.reason !== "saved") return undefined;
    if (records > 0) save(format, parts);
    setNote(`${plural(records, "record")} saved${stop.signal.aborted ? ", stopped before the end" : end}`);
    return undefined;
  };

  if (progress !== null) {
    return (
      <span className={styles.export} role="status">
        <Bar share={progress.share} level="accent" label="exported" />
        {grouped(progress.records)}
        <Button onClick={() => running.current?.abort("saved")}>Stop and save</Button>
      </span>
    );
  }
  return (
    <span className={styles.export}>
      {note !== null && <span role="status">{note}</span>}
      <Menu
        label="Export"
        disabledBecause={isWhole && listed.length === 0 && "No records"}
        items={[
          ...ORDER.map((format) => ({
            group: isWhole
              ? `${selection}: ${grouped(listed.length)}`
              : `${selection}, up to ${grouped(EXPORT_RECORDS_MAX)}`,
            name: `Save ${FORMATS[format].label}`,
            hint: FORMATS[format].content,
            onSelect: () => (isWhole ? saveListed(format) : void saveSelection(format)),
          })),
          ...ORDER.map(
            (format) =>
              !isWhole &&
              listed.length > 0 && {
                group: `Only the ${grouped(listed.length)} listed`,
                name: `Save listed as ${FORMATS[format].label}`,
                hint: FORMATS[format].content,
                onSelect: () => saveListed(format),
              },
          ),
        ]}
      />
    </span>
  );
}
