import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { deleteTarget, readTarget, resumeTarget, type Target, targetPath } from "../../api/targets";
import { type Named, REFRESH_MS, WEBHOOKS_KEY } from "../../api/webhooks";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Menu } from "../../design/Menu";
import { Fact, Facts, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Selected } from "../../design/Selected";
import { Status } from "../../design/Status";
import { SelectionFacts } from "../queues/SelectionFacts";
import { ReplaySince } from "../support/ReplaySince";
import { Attempts } from "./Attempts";
import { FailingRecordNote } from "./FailingRecordNote";
import { RotateSecret, SigningSecret } from "./SigningSecret";
import { ChangeTarget } from "./TargetDialogs";
import { useTest } from "./useTest";
import styles from "./Webhooks.module.css";
import { targetSentence, targetSignal } from "./webhookState";

export function TargetPanel({
  webhook,
  targetKey,
  onDeleted,
}: {
  webhook: Named;
  targetKey: string;
  onDeleted: () => void;
}) {
  const path = targetPath(webhook, targetKey);
  const found = useQuery({
    queryKey: [...WEBHOOKS_KEY, path],
    queryFn: ({ signal }) => readTarget(path, signal),
    refetchInterval: REFRESH_MS,
    gcTime: 0,
  });
  const test = useTest(path);
  const [action, setAction] = useState<"change" | "resume" | "replay" | "rotate" | "delete" | null>(null);
  const [secret, setSecret] = useState<string | null>(null);
  const [summary, report] = useState<string | null>(null);
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={4} />;

  const target = found.data;
  const named = { name: targetKey, path };
  const close = () => setAction(null);

  return (
    <Selected label="Selected target">
      <Panel
        title={<span className={styles.title}>{targetKey}</span>}
        actions={
          <>
            {target.state !== "active" && <Button onClick={() => setAction("resume")}>Resume</Button>}
            <Button onClick={() => setAction("change")}>Change</Button>
            {test.button}
            <Menu
              label="Actions"
              items={[
                { name: "Send again since …", onSelect: () => setAction("replay") },
                { name: "Rotate secret", onSelect: () => setAction("rotate") },
                { name: "Delete target", isDanger: true, onSelect: () => setAction("delete") },
              ]}
            />
          </>
        }
      >
        <div className={styles.details}>
          <Status signal={targetSignal(target)}>{targetSentence(target)}</Status>
          <FailingRecordNote
            path={path}
            record={target.state === "failing" ? target.failing_record : null}
            onDone={report}
          />
          {test.result}
          {summary !== null && <output>{summary}</output>}
          <Facts>
            <Fact name="URL">{target.url}</Fact>
            <Fact name="Headers">{target.header_names.join(", ") || "none"}</Fact>
            <SelectionFacts of={target} />
            <Fact name="Signing secrets">{target.secret_count}</Fact>
          </Facts>
        </div>
      </Panel>
      <Attempts of={named} kept={10} />
      {action === "change" && (
        <ChangeTarget path={path} target={target} onClose={close} onDone={() => report("The target was saved.")} />
      )}
      {action === "replay" && <ReplaySince of={named} onClose={close} onDone={report} />}
      {action === "rotate" && (
        <RotateSecret
          of={named}
          onClose={close}
          onDone={(rotated) => {
            setSecret(rotated);
            report("The secret was rotated.");
          }}
        />
      )}
      {action === "resume" && (
        <Confirm
          title={`Resume the target ${targetKey}?`}
          action="Resume"
          change={resumeTarget(path)}
          onClose={close}
          onDone={(resumed) => report(`A retry was requested, and the target was then ${(resumed as Target).state}.`)}
        >
          <p>
            Its first undelivered record is retried now. After a success, it receives the records that it has missed, in
            order.
          </p>
        </Confirm>
      )}
      {action === "delete" && (
        <Confirm
          title={`Delete the target ${targetKey}?`}
          action="Delete target"
          isDanger
          change={deleteTarget(path)}
          onClose={close}
          onDone={onDeleted}
        />
      )}
      {secret !== null && <SigningSecret name={targetKey} secret={secret} onClose={() => setSecret(null)} />}
    </Selected>
  );
}
