import { type RefObject, useEffect, useRef, useState } from "react";
import type { StoredRecord } from "../../api/records";
import { Button } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { Panel } from "../../design/Panel";
import styles from "./Record.module.css";
import { RecordActions } from "./RecordActions";
import { type Formats, type Place, RecordView, useRecord } from "./RecordView";
import { useWide } from "../../design/useWide";

interface RecordPaneProps {
  topic: string;
  place: Place;
  /** The record, if the list already has it. */
  known: StoredRecord | undefined;
  formats: Formats;
  onFormats: React.ComponentProps<typeof RecordView>["onFormats"];
  onClose: () => void;
}

/** After a record is activated, focus moves to it, and Escape returns focus to the list. */
function useFocus(wasPressed: boolean, onClose: () => void): RefObject<HTMLElement | null> {
  const pane = useRef<HTMLElement>(null);
  const [takesFocus] = useState(wasPressed);
  const close = useRef(onClose);
  useEffect(() => {
    close.current = onClose;
  });
  useEffect(() => {
    const element = pane.current;
    if (element === null) return undefined;
    const row = document.activeElement;
    if (takesFocus) element.focus({ preventScroll: true });
    const onKey = (event: KeyboardEvent) => event.key === "Escape" && close.current();
    element.addEventListener("keydown", onKey);
    return () => {
      element.removeEventListener("keydown", onKey);
      if (takesFocus && row instanceof HTMLElement && document.activeElement === document.body)
        row.focus({ preventScroll: true });
    };
  }, [takesFocus]);
  return pane;
}

/** The record selected in a list, shown next to it, or above it on a narrow screen. */
export function RecordPane({ topic, place, known, formats, onFormats, onClose }: RecordPaneProps) {
  const isWide = useWide();
  const pane = useFocus(known !== undefined, onClose);
  const record = useRecord(topic, place, known);
  const title = `Partition ${place.partition}, offset ${place.offset}`;
  const actions = <RecordActions topic={topic} place={place} record={record.data} formats={formats} />;
  const view = <RecordView record={record} topic={topic} formats={formats} onFormats={onFormats} />;
  if (!isWide) {
    return (
      <Dialog
        title={title}
        open
        onClose={onClose}
        wide
        isRead
        footer={
          <>
            {actions}
            <Button onClick={onClose}>Close</Button>
          </>
        }
      >
        <div>{view}</div>
      </Dialog>
    );
  }
  return (
    <aside ref={pane} className={styles.detail} aria-label="Record" tabIndex={-1}>
      <Panel
        title={title}
        actions={
          <>
            {actions}
            <Button look="quiet" onClick={onClose}>
              Close
            </Button>
          </>
        }
      >
        {view}
      </Panel>
    </aside>
  );
}
