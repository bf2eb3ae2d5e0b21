import { type FormEvent, useEffect, useState } from "react";
import { verdictOn } from "../../api/access";
import { useAction } from "../../api/useAction";
import { Button, Field } from "../../design/Controls";
import { Panel, ProblemNote } from "../../design/Panel";
import { Shape } from "../../design/Status";
import { ResourceFields, type Wanted } from "./ResourceFields";
import styles from "./Security.module.css";

/** "Can X do Y with Z, and why?" */
export function Question({ user: chosen }: { user: string }) {
  const [user, setUser] = useState(chosen);
  const [wanted, setWanted] = useState<Wanted>({ operation: "READ", type: "TOPIC", name: "" });
  const { run, result, problem } = useAction(() => verdictOn(user, wanted.operation, wanted.type, wanted.name));
  const verdict = result ?? null;
  useEffect(() => setUser(chosen), [chosen]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    run();
  };
  return (
    <Panel title="Check a permission">
      <form className={styles.question} onSubmit={submit}>
        <Field label="User">
          <input value={user} onChange={(event) => setUser(event.target.value.trim())} required spellCheck={false} autoComplete="off" />
        </Field>
        <ResourceFields value={wanted} onChange={setWanted} />
        <Button type="submit">Check</Button>
      </form>
      {problem !== null && <ProblemNote problem={problem} />}
      {verdict !== null && (
        <div role="status" className={styles.verdict}>
          <p>
            <Shape signal={verdict.isAllowed ? "ok" : "bad"} size={11} /> <b>{verdict.isAllowed ? "Allowed." : "Denied."}</b> {verdict.why}
          </p>
          <ul>
            {verdict.acls.map((acl) => (
              <li key={acl}>{acl}</li>
            ))}
          </ul>
        </div>
      )}
    </Panel>
  );
}
