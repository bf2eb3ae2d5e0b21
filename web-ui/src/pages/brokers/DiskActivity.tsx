import { useState } from "react";
import type { Range, Series } from "../../api/types";
import { Chart } from "../../design/Chart";
import { Segmented } from "../../design/Controls";
import { Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { bytesPerSecond } from "../../format/numbers";
import { useLive } from "../../live/useLive";
import { latency } from "./latency";

const ACTIVITIES = ["commit", "segment_write", "read", "catch_up", "compaction", "upload", "deletion", "tail_read"];
const MEASURES = ["bytes", "wait_ms"] as const;

/** What uses a broker's disks, and how long each activity waits for them. */
export function DiskActivity({ id, range }: { id: string; range: Range }) {
  const [measure, setMeasure] = useState<(typeof MEASURES)[number]>("bytes");
  const nameOf = (activity: string) => `broker/${id}/disk_${activity}_${measure}`;
  const live = useLive<Series>("series", { range, names: ACTIVITIES.map((each) => nameOf(each)).join(",") });
  const { data } = live;
  // An activity that has never used a disk has no series.
  const length = Math.max(0, ...Object.values(data?.series ?? {}).map((values) => values.length));
  return (
    <Panel
      title="Disk activity"
      actions={
        <Segmented
          label="Measure"
          value={measure}
          options={MEASURES}
          names={{ bytes: "Bytes", wait_ms: "Mean wait" }}
          onChange={setMeasure}
        />
      }
    >
      {data === undefined ? (
        <Pending of={live} />
      ) : (
        <Chart
          label={`Disk activity of broker ${id}`}
          stepMs={data.stepMs}
          endMs={data.endMs}
          format={measure === "bytes" ? bytesPerSecond : latency}
          isFilled={false}
          lines={ACTIVITIES.map((activity) => ({
            name: activity.replace("_", " "),
            values: data.series[nameOf(activity)] ?? Array.from({ length }, () => null),
          }))}
        />
      )}
    </Panel>
  );
}
