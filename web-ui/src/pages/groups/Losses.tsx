import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { dismissLoss, type Loss, readLosses } from "../../api/losses";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Panel } from "../../design/Panel";
import { Status } from "../../design/Status";
import { ListTable } from "../../design/ListTable";
import type { Column } from "../../design/Table";
import { taffrail } from "../../format/shell";
import { dateTime } from "../../format/times";
import { mayOnCluster, useSession } from "../../session/session";

const REFRESH_MS = 5_000;

const offsets = (loss: Loss): string =>
  loss.partitions
    .map((each) => `${each.first_offset}–${each.last_offset} in partition ${each.partition_id}`)
    .join(", ") + (loss.has_more_partitions ? ", and more partitions" : "");

const COLUMNS: Column<Loss>[] = [
  {
    key: "summary",
    title: "Report",
    width: "minmax(340px, 2fr)",
    cell: (loss) => <Status signal="warn">{loss.summary}</Status>,
  },
  {
    key: "offsets",
    title: "Offsets",
    width: "minmax(180px, 1fr)",
    cell: (loss) => <span title={offsets(loss)}>{offsets(loss)}</span>,
  },
  { key: "time", title: "Latest loss", width: "250px", cell: (loss) => dateTime(Date.parse(loss.last_at)) },
];

const dismissColumn = (choose: (loss: Loss) => void): Column<Loss> => ({
  key: "dismiss",
  title: "Action",
  width: "110px",
  cell: (loss) => <Button onClick={() => choose(loss)}>Dismiss</Button>,
});

/** The reports of one group, or of the cluster. Renders nothing while there are none. */
export function Losses({ group }: { group?: string }) {
  const mayDismiss = mayOnCluster(useSession(), "ALTER");
  const [chosen, setChosen] = useState<Loss | null>(null);
  const { data: losses = [] } = useQuery({
    queryKey: ["losses", group],
    queryFn: ({ signal }) => readLosses(group, signal),
    refetchInterval: REFRESH_MS,
  });
  if (losses.length === 0) return null;
  return (
    <Panel title="Lost records" flush>
      <ListTable
        label="Lost records"
        columns={mayDismiss ? [...COLUMNS, dismissColumn(setChosen)] : COLUMNS}
        rows={losses}
        keyOf={(loss) => `${loss.cause} ${loss.topic_name} ${loss.consumer_group_id}`}
        textOf={(loss) => loss.summary}
      />
      {chosen !== null && (
        <Confirm
          title="Dismiss report"
          action="Dismiss report"
          change={dismissLoss(chosen)}
          command={taffrail("loss dismiss", [], {
            "--topic": chosen.topic_name,
            "--group": chosen.consumer_group_id,
            "--cause": chosen.cause,
          })}
          onClose={() => setChosen(null)}
        >
          <p>
            {chosen.summary}: offsets {offsets(chosen)}.
          </p>
          <p>This restores no records. The history keeps the report, and a new loss is reported again.</p>
        </Confirm>
      )}
    </Panel>
  );
}
