import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { queueReader, readQueues } from "../../api/queues";
import type { Reader, RecordPlace } from "../../api/support";
import { readWebhooks, webhookReader } from "../../api/webhooks";
import { Button, Field, Select } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { Pending } from "../../design/Pending";
import { RecordDelivery } from "./RecordDelivery";

async function readersOf(topic: string, signal: AbortSignal): Promise<Reader[]> {
  const [webhooks, queues] = await Promise.all([readWebhooks(signal, topic), readQueues(signal, topic)]);
  const others = queues.filter((queue) => !webhooks.some(({ group }) => group === queue.group));
  return [...webhooks.map(webhookReader), ...others.map(queueReader)];
}

/** What the queues and webhooks of a topic have done with one of its records. */
export function Deliveries({ topic, place, onClose }: { topic: string; place: RecordPlace; onClose: () => void }) {
  const found = useQuery({
    queryKey: ["readers", topic],
    queryFn: ({ signal }) => readersOf(topic, signal),
    gcTime: 0,
  });
  const [path, setPath] = useState<string | null>(null);
  const readers = found.data;
  const reader = readers?.find((each) => each.path === path) ?? readers?.[0];
  return (
    <Dialog
      title={`Deliveries of partition ${place.partition}, offset ${place.offset}`}
      open
      wide
      onClose={onClose}
      footer={<Button onClick={onClose}>Close</Button>}
    >
      {readers === undefined ? (
        <Pending of={found} rows={3} />
      ) : reader === undefined ? (
        <p>This topic has no queue or webhook that you may describe.</p>
      ) : (
        <>
          <Field label="Queue or webhook">
            <Select
              label="Queue or webhook"
              value={reader.path}
              options={readers.map((each) => ({ value: each.path, name: `${each.name} (${each.kind})` }))}
              onChange={setPath}
            />
          </Field>
          <RecordDelivery key={reader.path} reader={reader} place={place} />
        </>
      )}
    </Dialog>
  );
}
