import type { Holder } from "../../api/types";
import { ListTable } from "../../design/ListTable";
import { Panel } from "../../design/Panel";
import { Status } from "../../design/Status";
import type { Column } from "../../design/Table";
import { bytes, grouped } from "../../format/numbers";
import { duration } from "../../format/times";
import { holderWords, holdsEverything } from "./holders";

const COLUMNS: Column<Holder>[] = [
  { key: "group", title: "Group", width: "minmax(200px, 1fr)", cell: (row) => row.group || "Dead letters" },
  {
    key: "state",
    title: "Reason",
    width: "minmax(320px, 2fr)",
    cell: (row) => (holdsEverything(row) ? <Status signal="warn">{holderWords(row)}</Status> : holderWords(row)),
  },
  { key: "records", title: "Records", width: "minmax(120px, 1fr)", numeric: true, cell: (row) => grouped(row.records) },
  {
    key: "bytes",
    title: "Size",
    hint: "estimated, on one replica",
    width: "minmax(110px, 1fr)",
    numeric: true,
    cell: (row) => bytes(row.bytes),
  },
];

/** What each group or queue held at the last retention check. */
export function HeldRecords({ maxMs, holders }: { maxMs: number; holders: Holder[] }) {
  const limit = maxMs < 0 ? "without a time limit" : `up to an age of ${duration(maxMs)}`;
  return (
    <Panel flush title={`Held beyond retention, ${limit}`}>
      <ListTable
        label="Groups that hold records"
        columns={COLUMNS}
        rows={holders}
        keyOf={(row) => holders.indexOf(row)}
        textOf={(row) => `${row.group || "Dead letters"} ${holderWords(row)}`}
        empty="You are not authorized to describe these groups."
      />
    </Panel>
  );
}
