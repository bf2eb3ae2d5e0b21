import { lazy, Suspense, useState } from "react";
import { gatewayAddress } from "../../api/gateway";
import type { StoredRecord } from "../../api/records";
import { Button, Copy } from "../../design/Controls";
import type { Formats, Place } from "./RecordView";
import { useTopic } from "./TopicPage";

const ProduceDialog = lazy(() =>
  import("../playground/ProduceDialog").then((module) => ({ default: module.ProduceDialog })),
);

const Deliveries = lazy(() => import("../support/Deliveries").then((module) => ({ default: module.Deliveries })));

/** The URL of a record, with its display formats. */
export function linkOf(topic: string, { partition, offset }: Place, formats: Formats): string {
  const search = new URLSearchParams(Object.entries(formats).filter(([, format]) => format !== undefined)).toString();
  return `${gatewayAddress()}/ui/topics/${encodeURIComponent(topic)}/records/${partition}/${offset}${search === "" ? "" : `?${search}`}`;
}

/** The actions on a record. */
export function RecordActions({
  topic,
  place,
  record,
  formats,
}: {
  topic: string;
  place: Place;
  record: StoredRecord | undefined;
  formats: Formats;
}) {
  const [isProducing, setProducing] = useState(false);
  const [showsDeliveries, setShowsDeliveries] = useState(false);
  const { mirror } = useTopic();
  return (
    <>
      <Copy text={linkOf(topic, place, formats)} look="plain">
        Copy link
      </Copy>
      {record !== undefined && mirror == null && !topic.startsWith("__") && (
        <Button onClick={() => setProducing(true)}>Produce again</Button>
      )}
      {record !== undefined && <Button onClick={() => setShowsDeliveries(true)}>Deliveries</Button>}
      <Suspense fallback={null}>
        {showsDeliveries && <Deliveries topic={topic} place={place} onClose={() => setShowsDeliveries(false)} />}
        {isProducing && <ProduceDialog topic={topic} again={record} onClose={() => setProducing(false)} />}
      </Suspense>
    </>
  );
}
