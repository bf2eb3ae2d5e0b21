import { type FormEvent, useEffect, useState } from "react";
import { verdictOn } from "../../api/access";
import { useAction } from "../../api/useAction";
import { Button } from "../../design/Controls";
import { Panel, ProblemNote } from "../../design/Panel";
import { Shape } from "../../design/Status";
import { ResourceFields, type Wanted } from "./ResourceFields";
import styles from "./Security.module.css";
import { NameField } from "./NameField";

/** "Can X do Y with Z, and why?" */
export function Question({ user: chosen }: { user: string }) {
  const [user, setUser] = useState(chosen);
  const [wanted, setWanted] = useState<Wanted>({ operation: "READ", type: "TOPIC", name: "" });
  const [host, setHost] = useState("127.0.0.1");
  const question = JSON.stringify([user, host, wanted]);
  const { run, result, problem, reset } = useAction(async () => ({
    question,
    ...(await verdictOn(user, wanted.operation, wanted.type, wanted.name, host)),
  }));
  const verdict = result?.question === question ? result : null;
  useEffect(() => reset(), [question, reset]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    run();
  };
  return (
    <Panel title="Check a permission">
      <form className={styles.question} onSubmit={submit}>
        <NameField label="User" value={user} onChange={setUser} />
        <NameField label="Client address" value={host} onChange={setHost} />
        <ResourceFields value={wanted} onChange={setWanted} />
        <Button type="submit" disabledBecause={(user === "" || host === "") && "Enter a user and a host."}>
          Check
        </Button>
      </form>
      {problem !== null && <ProblemNote problem={problem} />}
      {verdict !== null && (
        <div role="status" className={styles.verdict}>
          <p>
            <Shape signal={verdict.isAllowed ? "ok" : "bad"} size={11} />{" "}
            <b>{verdict.isAllowed ? "Allowed." : "Denied."}</b> {verdict.why}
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
