import { useQuery } from "@tanstack/react-query";
import { useRef, useState } from "react";
import {
  eraseKeys,
  type Erasure,
  erasurePath,
  type ErasurePlan,
  keysOf,
  scanning,
  type ScanProgress,
} from "../../api/erasures";
import { getJson } from "../../api/http";
import { recreated } from "../../api/plan";
import type { TopicDetail } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { Bar } from "../../design/Bar";
import { Confirm } from "../../design/Confirm";
import { Button, Field, Select } from "../../design/Controls";
import { Dialog, useClosedByNavigation } from "../../design/Dialog";
import { ProblemNote } from "../../design/Panel";
import { failureOf } from "../../design/Pending";
import { plural } from "../../format/numbers";
import { taffrail } from "../../format/shell";

const POLL_MS = 1_000;
const SHOWN_KEYS_MAX = 10;

const FORMATS = [
  { value: "auto", name: "Every form" },
  { value: "string", name: "Text" },
  { value: "int", name: "Binary int" },
  { value: "long", name: "Binary long" },
  { value: "base64", name: "Bytes in base64" },
];

const SUMMARIES: Record<Erasure["state"], string> = {
  erasing: "The brokers are erasing the records. They continue if you close this dialog.",
  pending: "The erasure is pending. No read returns the records, but these brokers still have them.",
  complete: "The erasure is complete. No read returns the records, and no broker has them.",
};

/** Erases all records of some keys. The dry run reads the whole topic, so it starts only on request. */
export function EraseKeys({ topic, onClose }: { topic: TopicDetail; onClose: () => void }) {
  const clusterId = useClusterId();
  const [text, setText] = useState("");
  const [format, setFormat] = useState("auto");
  const [counted, setCounted] = useState("");
  const [progress, setProgress] = useState<ScanProgress | null>(null);
  const [started, setStarted] = useState<Erasure | null>(null);
  const hasResult = useRef(false);
  const keys = keysOf(text);
  const input = JSON.stringify([keys, format]);
  if (started !== null) return <Result topic={topic.name} clusterId={clusterId!} started={started} onClose={onClose} />;
  return (
    <Confirm<ErasurePlan>
      title={`Erase keys from ${topic.name}`}
      onClose={() => hasResult.current || onClose()}
      isDanger
      action={keys.length === 0 ? "Erase keys" : `Erase ${plural(keys.length, "key")}`}
      change={
        clusterId === undefined || counted !== input
          ? "Count the records first."
          : eraseKeys(clusterId, topic.name, keys, format)
      }
      send={async (change, signal) => {
        const result = await scanning(change, setProgress, signal).finally(() => setProgress(null));
        hasResult.current = (result as Partial<Erasure>).erasure_id !== undefined;
        return result;
      }}
      apply={(plan) => eraseKeys(clusterId!, topic.name, keys, format, plan.scan_token)}
      mismatch={(plan) => recreated(topic, plan)}
      command={taffrail("erase", [topic.name], { "--key": keys, "--key-format": format === "auto" ? null : format })}
      onDone={(response) => setStarted(response as Erasure)}
    >
      {(plan) => (
        <>
          <Field label="Keys" hint="One on each line. Other records, and later records of these keys, are kept.">
            <textarea rows={3} value={text} onChange={(event) => setText(event.target.value)} spellCheck={false} />
          </Field>
          <Field label="Key format">
            <Select label="Key format" value={format} options={FORMATS} onChange={setFormat} />
          </Field>
          <div>
            <Button
              disabledBecause={
                keys.length === 0 ? "Enter a key." : counted === input && "These keys are counted below."
              }
              onClick={() => setCounted(input)}
            >
              Count records
            </Button>
          </div>
          {progress !== null && (
            <p role="status">
              Progress: {progress.step}
              {progress.total > 0 && <Bar share={progress.done / progress.total} level="accent" label="Scanned" />}
            </p>
          )}
          {plan !== undefined && keys.length > 1 && plan.keys_without_records.length > 0 && (
            <p>
              Keys without records:{" "}
              {plan.keys_without_records
                .slice(0, SHOWN_KEYS_MAX)
                .map((index) => keys[index])
                .join(", ")}
              {plan.keys_without_records.length > SHOWN_KEYS_MAX && ", and more"}
            </p>
          )}
        </>
      )}
    </Confirm>
  );
}

function Result(props: { topic: string; clusterId: string; started: Erasure; onClose: () => void }) {
  const { topic, clusterId, started, onClose } = props;
  useClosedByNavigation(onClose);
  const query = useQuery({
    queryKey: ["erasure", started.erasure_id],
    queryFn: ({ signal }) => getJson<Erasure>(erasurePath(clusterId, started.erasure_id), signal),
    refetchInterval: ({ state }) => (state.data?.state === "complete" ? false : POLL_MS),
  });
  const erasure = query.data ?? started;
  const problem = failureOf(query);
  return (
    <Dialog
      title={`Erase keys from ${topic}`}
      open

      isRead
      onClose={onClose}
      notice={problem !== null && <ProblemNote problem={problem} />}
      footer={<Button onClick={onClose}>Close</Button>}
    >
      <p role="status">
        <b>{SUMMARIES[erasure.state]}</b>
      </p>
      {erasure.brokers.map(({ broker_id: id, percent, reason }) => (
        <p key={id}>
          Broker {id}: {reason ?? <Bar share={percent / 100} level="accent" label={`Broker ${id}`} />}
        </p>
      ))}
      {(erasure.remaining_copies ?? started.remaining_copies ?? []).map((copy) => (
        <p key={copy}>{copy}</p>
      ))}
      <p>Erasure id: {erasure.erasure_id}</p>
    </Dialog>
  );
}
