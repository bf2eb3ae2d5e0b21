import { useNavigate } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { isPermanent } from "../../api/http";
import type { Batch } from "../../api/recordImport";
import { Bar } from "../../design/Bar";
import { Button } from "../../design/Controls";
import { Dialog, useClosedByNavigation } from "../../design/Dialog";
import { ProblemNote } from "../../design/Panel";
import { grouped, plural } from "../../format/numbers";
import styles from "./Csv.module.css";
import { useImport } from "./useImport";

interface ImportDialogProps {
  title: string;
  topic: string;
  /** The file that has passed its check, or what the user must do first. */
  checked: { records: number; prepare: (signal: AbortSignal) => Promise<Batch[]> } | string;
  onClose: () => void;
  /** The file and its options. They are hidden once a batch was sent, because a retry must repeat it exactly. */
  children: ReactNode;
}

/** Runs an import, which can be stopped and continued, and reports how much of it is stored. */
export function ImportDialog({ title, topic, checked, onClose, children }: ImportDialogProps) {
  const navigate = useNavigate();
  useClosedByNavigation(onClose);
  const file = typeof checked === "string" ? null : checked;
  const total = file?.records ?? 0;
  const { run, stop, progress, problem, isRunning, isStopping } = useImport(
    topic,
    (signal) => file!.prepare(signal),
    () => {
      onClose();
      return navigate({ to: "/topics/$topic/records", params: { topic } });
    },
  );
  const isInDoubt = !isRunning && problem !== null && !isPermanent(problem) && progress !== null;
  const action =
    progress !== null
      ? problem === null
        ? "Continue"
        : "Retry"
      : file === null
        ? "Import"
        : `Import ${plural(total, "record")}`;
  return (
    <Dialog
      title={title}
      open
      wide
      onClose={onClose}
      isBusy={isRunning}
      holds={progress === null ? undefined : progress.stored < total ? "import" : "nothing"}
      notice={problem !== null && <ProblemNote problem={problem} />}
      footer={
        <>
          <Button isBusy={isStopping} onClick={isRunning ? stop : onClose}>
            {isStopping ? "Stopping …" : isRunning || progress === null ? "Cancel" : "Close"}
          </Button>
          {progress?.stored !== total && (
            <Button
              data-action
              look="primary"
              isBusy={isRunning}
              disabledBecause={typeof checked === "string" && checked}
              onClick={() => run()}
            >
              {isRunning ? "Importing …" : action}
            </Button>
          )}
        </>
      }
    >
      {progress === null ? (
        <fieldset disabled={isRunning} className={styles.options}>
          {children}
        </fieldset>
      ) : (
        <>
          <Bar share={progress.stored / total} level="accent" label="imported" />
          <p role="status">
            {grouped(progress.stored)} of {plural(total, "record")} are stored.
            {isInDoubt && ` The next ${grouped(progress.unconfirmed)} may be stored too.`}
          </p>
          {!isRunning && progress.stored < total && (
            <p className="soft">
              {action} stores each of the others once. If you close this dialog, the stored records stay, and another
              import of the file repeats them.
            </p>
          )}
        </>
      )}
    </Dialog>
  );
}
