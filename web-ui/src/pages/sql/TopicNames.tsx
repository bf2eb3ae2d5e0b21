import { useState } from "react";
import type { Paged, Topic } from "../../api/types";
import { Search } from "../../design/Controls";
import { Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { plural } from "../../format/numbers";
import { type Live, useLive } from "../../live/useLive";
import styles from "./Sql.module.css";

const TOPICS_MAX = 100;

/** The first matching topics, by name. */
export function useTopicNames(q: string): { names: string[]; total: number; topics: Live<unknown> } {
  const topics = useLive<Paged<Topic>>("topics", { q, sort: "name", order: "asc", offset: 0, limit: TOPICS_MAX });
  return { names: (topics.data?.items ?? []).map(({ name }) => name), total: topics.data?.total ?? 0, topics };
}

/** A list of topics. Clicking one inserts its name into the statement. */
export function TopicNames({ onTopic }: { onTopic: (name: string) => void }) {
  const [q, setQ] = useState("");
  const { names, total, topics } = useTopicNames(q);
  return (
    <Panel title="Topics">
      <div className={styles.topics}>
        <Search value={q} placeholder="Search topics" onChange={setQ} width={200} />
        <ul aria-label="Topics">
          {names.map((name) => (
            <li key={name}>
              <button type="button" title={`Insert ${name}`} onClick={() => onTopic(name)}>
                {name}
              </button>
            </li>
          ))}
        </ul>
        {total > names.length && names.length > 0 && (
          <p className="soft">
            The first {names.length} of {plural(total, "topic")}
          </p>
        )}
        {topics.data === undefined ? (
          <Pending of={topics} rows={3} />
        ) : (
          total === 0 && <p className="soft">No topics</p>
        )}
      </div>
    </Panel>
  );
}
