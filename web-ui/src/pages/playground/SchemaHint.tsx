import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { useMemo } from "react";
import { LANGUAGE_NAMES, languageOf, readSubject, SCHEMAS_KEY, type SubjectRow } from "../../api/schemas";
import { Button } from "../../design/Controls";
import { Pending } from "../../design/Pending";
import { sampleOf } from "../../schema/sample";
import { SchemaView } from "../schemas/SchemaView";
import styles from "./Playground.module.css";

/** The latest schema of a topic's keys or values, and a sample that fills the form. */
export function SchemaHint({
  row,
  part,
  onSample,
}: {
  row: SubjectRow;
  part: "key" | "value";
  onSample: (json: string) => void;
}) {
  const subject = useQuery({
    queryKey: [...SCHEMAS_KEY, "subject", row.subject],
    queryFn: ({ signal }) => readSubject(row.subject, signal),
  });
  const latest = subject.data?.versions.findLast((version) => version.deleted !== true);
  const sample = useMemo(() => (latest === undefined ? null : sampleOf(languageOf(latest), latest.schema)), [latest]);
  if (latest === undefined) return <Pending of={subject} rows={1} />;
  return (
    <div className={styles.schema}>
      <p>
        <span>
          The {part} is JSON that must match{" "}
          <Link to="/schemas/$subject" params={{ subject: row.subject }}>
            {row.subject}
          </Link>{" "}
          ({LANGUAGE_NAMES[languageOf(latest)]}).
        </span>
        {sample !== null && <Button onClick={() => onSample(sample)}>Insert sample {part}</Button>}
      </p>
      <details className={styles.more} open={part === "value" || undefined}>
        <summary>Schema</summary>
        <div>
          <SchemaView version={latest} title={`Version ${latest.version}`} />
        </div>
      </details>
    </div>
  );
}
