import { useState } from "react";
import type { Reader } from "../../api/support";
import { useSettled } from "../../app/useSettled";
import { Button, TextField } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { Loading } from "../../design/Panel";
import { readInteger } from "../../format/numbers";
import { RecordDelivery } from "./RecordDelivery";
import styles from "./Support.module.css";

export function LookUpRecord({ reader, onClose }: { reader: Reader; onClose: () => void }) {
  const [typedPartition, setPartition] = useState("0");
  const [typedOffset, setOffset] = useState("");
  const [partition, offset] = [readInteger(typedPartition), readInteger(typedOffset)];
  const identity = `${partition}@${offset}`;
  const isSettled = useSettled(identity) === identity;
  return (
    <Dialog
      title={`Look up a record of ${reader.name}`}
      open
      wide
      holds="nothing"
      onClose={onClose}
      footer={<Button onClick={onClose}>Close</Button>}
    >
      <div className={styles.place}>
        <TextField label="Partition" value={typedPartition} onChange={setPartition} />
        <TextField label="Offset" value={typedOffset} onChange={setOffset} />
      </div>
      {partition === null || offset === null ? (
        <p className="soft">
          Enter the partition and the offset as whole numbers. To find a record by its key or content, search its topic,
          and select Deliveries.
        </p>
      ) : isSettled ? (
        <RecordDelivery key={identity} reader={reader} place={{ partition, offset }} />
      ) : (
        <Loading rows={3} />
      )}
    </Dialog>
  );
}
