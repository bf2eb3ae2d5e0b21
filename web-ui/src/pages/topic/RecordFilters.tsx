import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { Segmented, Select } from "../../design/Controls";
import { readInteger } from "../../format/numbers";
import { FormatChoice } from "./FormatChoice";
import styles from "./Records.module.css";
import { SearchBox } from "./SearchBox";
import { LATEST_DEFAULT, parseFrom, type Start, type StartAt, writeFrom } from "./startAt";
import { TimeField } from "./TimeField";

const route = getRouteApi("/topics/$topic/records");
const STARTS: { value: Start; name: string }[] = [
  { value: "latest", name: "latest" },
  { value: "start", name: "start" },
  { value: "offset", name: "offset" },
  { value: "time", name: "time" },
];
const FROM_TOKEN: { value: Start; name: string } = { value: "token", name: "next page" };
const DEFAULT_TIME = "10m";

/** Controls for which records are read and how they are displayed. All state is in the URL. */
export function RecordFilters({ topic, partitions }: { topic: string; partitions: number }) {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const isSearch = search.filter !== undefined;
  const only = search.partition;
  const at = parseFrom(search.from, only, isSearch);
  const [draft, setDraft] = useState<StartAt | null>(null);
  const [rejected, setRejected] = useState<string | null>(null);
  const shown = draft ?? at;
  const go = (change: Partial<typeof search> | { [Name in keyof typeof search]?: undefined }) =>
    void navigate({ search: (old) => ({ ...old, ...change }) as typeof old, replace: true });
  const begin = (next: StartAt) => {
    setRejected(null);
    const isWaiting = next.start === "offset" && next.detail === "";
    setDraft(isWaiting ? next : null);
    if (!isWaiting) go({ from: writeFrom(topic, next, isSearch), partition: next.partition });
  };
  const enter = (typed: string) => {
    const digits = typed.trim() === "" ? "" : readInteger(typed);
    const isValid = digits !== null && (shown.start === "offset" || !/^0+$/.test(digits));
    setRejected(isValid ? null : typed);
    if (isValid && digits !== shown.detail) begin({ ...shown, detail: digits });
  };
  const choose = (start: Start) =>
    begin({
      ...shown,
      start,
      detail: start === "latest" ? String(LATEST_DEFAULT) : start === "time" ? DEFAULT_TIME : "",
    });

  return (
    <div className={styles.filters}>
      <Segmented
        label="Mode"
        value={search.live === true ? "tail" : "read"}
        options={["read", "tail"]}
        names={{ read: "Read", tail: "Live tail" }}
        onChange={(mode) => go({ live: mode === "tail" ? true : undefined })}
      />
      {search.live !== true && (
        <>
          <span className={styles.group}>
            <span>from</span>
            <Select
              label="Start at"
              value={shown.start}
              options={shown.start === "token" ? [...STARTS, FROM_TOKEN] : STARTS}
              onChange={choose}
            />
            {(shown.start === "latest" || shown.start === "offset") && (
              <input
                key={`${shown.start}${at.detail}`}
                className={styles.at}
                inputMode="numeric"
                defaultValue={shown.detail}
                aria-label={shown.start === "latest" ? "number of records" : "offset"}
                placeholder={shown.start === "latest" ? "records" : "offset"}
                aria-invalid={rejected !== null}
                onKeyDown={(event) => event.key === "Enter" && enter(event.currentTarget.value)}
                onBlur={(event) => enter(event.currentTarget.value)}
              />
            )}
            {rejected !== null && (
              <small role="alert">
                “{rejected}” is not a valid {shown.start === "offset" ? "offset" : "number of records"}.
              </small>
            )}
            {shown.start === "time" && (
              <TimeField
                label="from"
                value={shown.detail}
                onChange={(detail) => begin({ ...shown, detail: detail ?? DEFAULT_TIME })}
              />
            )}
          </span>
          {(shown.start !== "latest" || search.to !== undefined) && (
            <span className={styles.group}>
              <span>to</span>
              <TimeField label="to" start={search.from} value={search.to} onChange={(to) => go({ to })} />
            </span>
          )}
        </>
      )}
      <Select
        label="Partition"
        value={at.partition === undefined ? "all" : String(at.partition)}
        options={[
          { value: "all", name: "all partitions" },
          ...Array.from({ length: partitions }, (_, id) => ({ value: String(id), name: `partition ${id}` })),
        ]}
        onChange={(value) => {
          const partition = value === "all" ? undefined : Number(value);
          if (at.start === "offset" && partition === undefined) go({ from: undefined, partition });
          else begin({ ...at, partition });
        }}
      />
      <span className={styles.formats}>
        <FormatChoice of="Key" value={search.keyAs} onChange={(keyAs) => go({ keyAs })} />
        <FormatChoice of="Value" value={search.as} onChange={(as) => go({ as })} />
      </span>
      <SearchBox value={search.filter} isTail={search.live === true} onSearch={(filter) => go({ filter })} />
    </div>
  );
}
