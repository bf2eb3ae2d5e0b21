import type { Series } from "../../api/types";
import { Chart } from "../../design/Chart";
import { Empty, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { perSecond } from "../../format/numbers";
import { useLive } from "../../live/useLive";
import styles from "./Topic.module.css";

const HEIGHT_PX = 120;

/** The recent records per second, which are available for the busiest topics. Its space is reserved while it loads. */
export function TopicRates({ topic }: { topic: string }) {
  const name = `topic/${topic}/records_in`;
  const series = useLive<Series>("series", { range: "15m", names: name });
  const values = series.data?.series[name] ?? [];
  return (
    <Panel title="Records in" note="last 15 minutes">
      <div className={styles.rates}>
        {series.data === undefined ? (
          <Pending of={series} rows={4} />
        ) : values.every((value) => value == null) ? (
          <Empty title="No records measured" />
        ) : (
          <Chart
            label={`Records into ${topic} per second`}
            stepMs={series.data.stepMs}
            endMs={series.data.endMs}
            format={perSecond}
            height={HEIGHT_PX}
            lines={[{ name: "records", values }]}
          />
        )}
      </div>
    </Panel>
  );
}
