import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { settingsOf } from "../../api/admin";
import { LANGUAGE_NAMES, placeOf, readSubject, SCHEMAS_KEY, type SubjectRow, subjectsOfTopic } from "../../api/schemas";
import { useClusterId } from "../../api/useClusterId";
import { Empty, Panel } from "../../design/Panel";
import { Failure, failureOf, Pending } from "../../design/Pending";
import { SchemaView } from "../schemas/SchemaView";
import styles from "./Topic.module.css";
import { useTopic } from "./TopicPage";

const VALIDATION = "confluent.value.schema.validation";

/** Shows whether the topic accepts values without a registered schema, which only a setting prevents. */
function Enforcement({ topic }: { topic: string }) {
  const clusterId = useClusterId();
  const settings = useQuery({
    queryKey: ["settings", clusterId, topic],
    queryFn: () => settingsOf(clusterId!, topic),
    enabled: clusterId !== undefined,
  });
  const validation = settings.data?.find((setting) => setting.name === VALIDATION)?.value;
  if (validation === undefined) return <Failure of={settings} title="The topic's settings could not be loaded" />;
  return (
    <p className="soft">
      {validation === "true"
        ? "Values without a registered schema are rejected"
        : "Producers can still write values without a registered schema"}{" "}
      (
      <Link to="/topics/$topic/config" params={{ topic }}>
        {VALIDATION}
      </Link>
      ).
    </p>
  );
}

/** The schemas of the topic's values and keys, or how to add one. */
export function TopicSchemas() {
  const topic = useTopic();
  const subjects = useQuery({
    queryKey: [...SCHEMAS_KEY, "topic", topic.name],
    queryFn: ({ signal }) => subjectsOfTopic(topic.name, signal),
  });
  if (subjects.data === undefined || failureOf(subjects) !== null) return <Pending of={subjects} rows={8} />;
  const values = subjects.data.find((row) => placeOf(row.subject)?.part === "values");
  const keys = subjects.data.find((row) => placeOf(row.subject)?.part === "keys");
  const subject = `${topic.name}-value`;
  return (
    <div className={styles.stack}>
      {values === undefined ? (
        <Panel title="Values">
          <Empty title="No schema">
            <p>
              Without a schema, producers can write anything. You can infer a schema from the newest 1,000 records, if
              they are JSON.
            </p>
            <p className={styles.offers}>
              <Link to="/schemas/$subject" params={{ subject }} search={{ infer: true }} className={styles.action}>
                Infer from records
              </Link>
              <Link to="/schemas/$subject" params={{ subject }} search={{ edit: true }} className={styles.action}>
                Write a schema
              </Link>
            </p>
          </Empty>
        </Panel>
      ) : (
        <>
          <LatestSchema row={values} />
          <Enforcement topic={topic.name} />
        </>
      )}
      {keys === undefined ? (
        <p className="soft">
          Keys have no schema.{" "}
          <Link to="/schemas/$subject" params={{ subject: `${topic.name}-key` }} search={{ edit: true }}>
            Write one
          </Link>
        </p>
      ) : (
        <LatestSchema row={keys} />
      )}
    </div>
  );
}

function LatestSchema({ row }: { row: SubjectRow }) {
  const subject = useQuery({
    queryKey: [...SCHEMAS_KEY, "subject", row.subject],
    queryFn: ({ signal }) => readSubject(row.subject, signal),
  });
  const latest = subject.data?.versions.findLast((version) => version.deleted !== true);
  return (
    <>
      <p className="soft">
        {placeOf(row.subject)?.part === "keys" ? "Key" : "Value"} schema:{" "}
        <Link to="/schemas/$subject" params={{ subject: row.subject }}>
          {row.subject}
        </Link>
        , {LANGUAGE_NAMES[row.schemaType]}, compatibility {row.compatibility}
      </p>
      {latest === undefined ? (
        <Pending of={subject} rows={4} />
      ) : (
        <SchemaView version={latest} title={`Version ${latest.version}`} />
      )}
    </>
  );
}
