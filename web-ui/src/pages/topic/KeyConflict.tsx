import { useQuery } from "@tanstack/react-query";
import type { StoredRecord } from "../../api/records";
import { type KeyAddress, readKey } from "../../api/table";
import { Button, Code } from "../../design/Controls";
import { Notice } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { recordTime } from "../../format/times";
import styles from "./Topic.module.css";
import { editable } from "./tableKeys";

interface KeyConflictProps {
  topic: string;
  address: KeyAddress;
  /** What the user wanted to write; null for a deletion. */
  wanted: string | null;
  /** Bases the next attempt on the current record, which is null if the key has no value. */
  onResolve: (current: StoredRecord | null, keepsMine: boolean) => void;
  onClose: () => void;
}

/** Shows the value that a key got while it was being edited, and lets the user choose between the two. */
export function KeyConflict({ topic, address, wanted, onResolve, onClose }: KeyConflictProps) {
  const found = useQuery({
    queryKey: ["key", topic, address],
    queryFn: ({ signal }) => readKey(topic, address, signal),
    gcTime: 0,
  });
  if (found.data === undefined) return <Pending of={found} rows={2} />;
  const current = found.data;
  const value = current === null ? null : editable(current);
  // This is also how a retry ends if the first request was stored and its response was lost.
  if (current === null ? wanted === null : wanted !== null && value === wanted) {
    return (
      <>
        <p role="alert">{wanted === null ? "The key is already deleted." : "The key already has your value."}</p>
        <Button onClick={onClose}>Close</Button>
      </>
    );
  }
  return (
    <>
      <div role="alert">
        <Notice>
          Nothing was written, because{" "}
          {current === null
            ? "the key has been deleted."
            : `the key got this value at ${recordTime(current.timestamp)}:`}
        </Notice>
      </div>
      {current !== null && <Code text={value ?? "(binary)"} label="Current value" />}
      <div className={styles.choice}>
        <Button onClick={() => onResolve(current, true)}>Keep my change</Button>
        {value !== null && <Button onClick={() => onResolve(current, false)}>Edit the current value</Button>}
      </div>
    </>
  );
}
