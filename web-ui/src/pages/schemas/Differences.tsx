import type { Language } from "../../api/schemas";
import { Tag } from "../../design/Status";
import { type Difference, differences, lineDifferences, readable } from "../../schema/differences";
import { FIELDS_MAX, fieldsOf } from "../../schema/fields";
import styles from "./Schemas.module.css";

const TONES: Record<Difference["kind"], "ok" | "bad" | "warn"> = { added: "ok", removed: "bad", changed: "warn" };

export interface Side {
  language: Language;
  text: string;
}

/** The differences between two schemas: by field, and then by line. */
export function Differences({ before, after }: { before: Side; after: Side }) {
  const [old, now] = [fieldsOf(before.language, before.text), fieldsOf(after.language, after.text)];
  const found = old === null || now === null ? [] : differences(old, now);
  const isComplete = [old, now].every((fields) => fields !== null && fields.length < FIELDS_MAX);
  const lines = lineDifferences(readable(before.language, before.text), readable(after.language, after.text));
  const isSame = lines.every((line) => line.sign === "…");
  if (isSame) return <p className="soft">No differences.</p>;
  return (
    <div>
      {!isComplete && (
        <p className="soft">The fields could not be compared completely. See the line-by-line comparison.</p>
      )}
      {found.length === 0 ? (
        isComplete && (
          <p className="soft">No field changes were found. See the line-by-line comparison for other differences.</p>
        )
      ) : (
        <ul className={styles.differences} aria-label="Changed fields">
          {found.map((each) => (
            <li key={`${each.kind} ${each.path}`}>
              <span>
                <Tag tone={TONES[each.kind]}>{each.kind}</Tag>
              </span>
              <span>
                <b className="mono">{each.path === "" ? "(root)" : each.path}</b> {each.words.join("; ")}
              </span>
            </li>
          ))}
        </ul>
      )}
      <details className={styles.lines}>
        <summary>Line by line</summary>
        <pre aria-label="Changed lines" tabIndex={0}>
          {lines.map((line, index) => (
            <span key={index} data-sign={line.sign}>{`${line.sign} ${line.text}`}</span>
          ))}
        </pre>
      </details>
    </div>
  );
}
