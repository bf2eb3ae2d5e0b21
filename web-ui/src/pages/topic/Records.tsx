import { getRouteApi } from "@tanstack/react-router";
import { useCallback, useMemo, useState } from "react";
import type { StoredRecord } from "../../api/records";
import { identity } from "../../api/records";
import { useReader } from "../../decode/useReader";
import { Loading, Panel } from "../../design/Panel";
import { inOneWord, pointersIn } from "../../json/pointer";
import { ColumnsDialog, knownFields } from "./ColumnsDialog";
import { DateSearchNotice } from "./DateSearchNotice";
import { HeldBack } from "./HeldBack";
import type { ListProps } from "./listProps";
import { RecordFilters } from "./RecordFilters";
import { RecordList } from "./RecordList";
import { RecordPane } from "./RecordPane";
import type { Place } from "./RecordView";
import styles from "./Records.module.css";
import { SearchResults } from "./SearchResults";
import { Tail } from "./Tail";
import { useTopic } from "./TopicPage";
import { VolumeBars } from "./VolumeBars";

// Both record pages are bundled in one chunk.
export { RecordPage } from "./RecordPage";

const route = getRouteApi("/topics/$topic/records");

/** The position of the open record, as written in the URL: `3@17`. */
export function placeOf(word: string | undefined): Place | null {
  const place = /^(\d+)@(\d+)$/.exec(word ?? "");
  return place === null ? null : { partition: Number(place[1]), offset: Number(place[2]) };
}

export function Records() {
  const topic = useTopic();
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const reader = useReader(topic.name, search.keyAs, search.as);
  const [known, setKnown] = useState<StoredRecord | undefined>(undefined);
  const [offered, setOffered] = useState<string[] | null>(null);
  const fields = useMemo(() => pointersIn(search.columns), [search.columns]);
  const go = useCallback(
    (change: Partial<Record<keyof typeof search, unknown>>) =>
      void navigate({ search: (old) => ({ ...old, ...change }) as typeof old, resetScroll: false }),
    [navigate],
  );
  const place = placeOf(search.record);

  const list: ListProps | null =
    reader === null
      ? null
      : {
          reader,
          fields,
          formats: search,
          selected: search.record,
          onSelect: (record) => {
            setKnown(record);
            go({ record: identity(record) });
          },
          onFormats: go,
          onColumns: (records) => setOffered(knownFields(records, reader)),
        };
  return (
    <div className={styles.stack}>
      <RecordFilters topic={topic.name} partitions={topic.partitions} />
      <HeldBack topic={topic.name} />
      {search.filter !== undefined && <DateSearchNotice topic={topic.name} filter={search.filter} />}
      <div className={styles.split} data-open={place !== null}>
        {list === null ? (
          <Panel>
            <Loading rows={10} />
          </Panel>
        ) : search.live === true ? (
          <Tail list={list} />
        ) : search.filter === undefined ? (
          <RecordList list={list} />
        ) : (
          <SearchResults list={list} />
        )}
        {place !== null && (
          <RecordPane
            key={search.record}
            topic={topic.name}
            place={place}
            known={
              known !== undefined && identity(known) === search.record && known.topic === topic.name ? known : undefined
            }
            formats={{
              ...(search.keyAs === undefined ? {} : { keyAs: search.keyAs }),
              ...(search.as === undefined ? {} : { as: search.as }),
            }}
            onFormats={go}
            onClose={() => go({ record: undefined })}
          />
        )}
      </div>
      {search.live !== true && <VolumeBars topic={topic.name} />}
      {offered !== null && (
        <ColumnsDialog
          known={offered}
          chosen={fields}
          onChange={(chosen) => go({ columns: inOneWord(chosen) })}
          onClose={() => setOffered(null)}
        />
      )}
    </div>
  );
}
