import { problemFrom } from "../../api/http";
import type { Subject } from "../../api/schemas";
import { Status } from "../../design/Status";
import { levelWords } from "./levels";
import styles from "./Schemas.module.css";

interface VerdictProps {
  subject: Subject;
  /** The existing version that is identical; null if there is none. */
  known: number | null;
  isEmpty: boolean;
  isPending: boolean;
  error: Error | null;
  objections: string[] | undefined;
}

/** The mode in which a subject accepts new schemas. */
export const WRITABLE = "READWRITE";

const INVALID = 422;

/** The machine-readable details that the registry appends to its reasons. */
const FOR_PROGRAMS = /^(oldSchemaVersion|oldSchema|compatibility): /;

/** Shows whether a draft could be registered, and if not, why. */
export function Verdict({ subject, known, isEmpty, isPending, error, objections }: VerdictProps) {
  const rule = `Compatibility ${subject.compatibility}: ${levelWords(subject.compatibility)}.`;
  if (subject.mode !== WRITABLE)
    return <Status signal="warn">Schemas cannot be registered: the subject's mode is {subject.mode}</Status>;
  if (isEmpty) return <p className="soft">Enter a schema, or open a file. The schema is validated as you type.</p>;
  if (known !== null) return <p className="soft">This is version {known}. Your changes are validated as you type.</p>;
  if (error !== null && !isPending) {
    return (
      <div className={styles.verdict} role="status">
        <Status signal="bad">
          {problemFrom(error).status !== INVALID ? "The schema could not be checked" : "This is not a valid schema"}
        </Status>
        <p>{problemFrom(error).detail}</p>
      </div>
    );
  }
  if (isPending || objections === undefined) return <p className="soft">Checking …</p>;
  if (objections.length === 0) {
    return (
      <div className={styles.verdict} role="status">
        <Status signal="ok">The schema can be registered</Status>
        <p className="soft">{subject.versions.length === 0 ? "It will be the first version." : rule}</p>
      </div>
    );
  }
  const version = objections.find((each) => each.startsWith("oldSchemaVersion: "))?.slice("oldSchemaVersion: ".length);
  return (
    <div className={styles.verdict} role="status">
      <Status signal="bad">The schema is incompatible{version !== undefined && ` with version ${version}`}</Status>
      <ul className={styles.reasons} aria-label="Reasons">
        {objections
          .filter((each) => !FOR_PROGRAMS.test(each))
          .map((each) => (
            <li key={each}>{each}</li>
          ))}
      </ul>
      <p className="soft">{rule}</p>
    </div>
  );
}
