import { Link } from "@tanstack/react-router";
import { useState } from "react";
import { abortTransaction } from "../../api/admin";
import type { OpenTransaction, TransactionPage } from "../../api/types";
import { useClusterId } from "../../api/useClusterId";
import { useNow } from "../../app/useNow";
import { Confirm, LOADING } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import { Notice, PageHead, Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { Status, Tag } from "../../design/Status";
import { ListTable } from "../../design/ListTable";
import type { Column } from "../../design/Table";
import { grouped, plural } from "../../format/numbers";
import { duration } from "../../format/times";
import { useLive } from "../../live/useLive";
import styles from "./Transactions.module.css";
import { abortCommand, heldRecords, isSameTransaction, nameOf, stateOf } from "./transactionState";
import { NoneVisible } from "../../design/NoneVisible";

const TICK_MS = 1_000;
const NAMED_MAX = 3;

/** The first partitions by name, each linked to its records from the start of the transaction. */
function Partitions({ partitions }: Pick<OpenTransaction, "partitions">) {
  if (partitions.length === 0) return <span className="soft">none yet</span>;
  return (
    <span title={partitions.map(({ topic, partition }) => `${topic}-${partition}`).join(", ")}>
      {partitions.slice(0, NAMED_MAX).map(({ topic, partition, startOffset }, index) => (
        <span key={`${topic}-${partition}`}>
          {index > 0 && ", "}
          <Link
            to="/topics/$topic/records"
            params={{ topic }}
            search={{ partition, ...(startOffset == null ? {} : { from: `${topic}:${partition}=${startOffset}` }) }}
          >
            {topic}-{partition}
          </Link>
        </span>
      ))}
      {partitions.length > NAMED_MAX && <span className="soft"> and {partitions.length - NAMED_MAX} more</span>}
    </span>
  );
}

/** The open transactions, their age, and the records that they hide from `read_committed` consumers. */
export function Transactions() {
  const page = useLive<TransactionPage>("transactions");
  const clusterId = useClusterId();
  const nowMs = useNow(TICK_MS);
  const [chosen, setChosen] = useState<OpenTransaction | null>(null);

  const columns: Column<OpenTransaction>[] = [
    {
      key: "id",
      title: "Transactional ID",
      width: "minmax(150px, 1.4fr)",
      cell: (row) =>
        row.id == null ? <Tag tone="bad">unknown to coordinators</Tag> : <span className={styles.name}>{row.id}</span>,
    },
    {
      key: "state",
      title: "State",
      width: "110px",
      cell: (row) => <Status signal={stateOf(row.state).signal}>{stateOf(row.state).words}</Status>,
    },
    {
      key: "age",
      title: "Open for",
      width: "92px",
      numeric: true,
      cell: (row) => duration(Math.max(0, nowMs - row.startMs)),
    },
    {
      key: "timeout",
      title: "Timeout",
      hint: "the coordinator aborts the transaction after this time",
      width: "82px",
      numeric: true,
      cell: (row) => <span className="soft">{row.timeoutMs == null ? "none" : duration(row.timeoutMs)}</span>,
    },
    {
      key: "held",
      title: "Held back",
      hint: "records in its partitions that read_committed consumers cannot read yet",
      width: "100px",
      numeric: true,
      cell: (row) => grouped(String(heldRecords(row))),
    },
    {
      key: "partitions",
      title: "Partitions",
      width: "minmax(140px, 1.6fr)",
      cell: (row) => <Partitions partitions={row.partitions} />,
    },
    {
      key: "producer",
      title: "Producer",
      hint: "producer ID and epoch",
      width: "100px",
      numeric: true,
      cell: (row) => <span className="soft">{`${row.producerId} / ${row.producerEpoch}`}</span>,
    },
    {
      key: "abort",
      title: <span className="visually-hidden">Action</span>,
      width: "76px",
      cell: (row) => (
        <Button look="quiet" aria-label={`Abort ${nameOf(row)}`} onClick={() => setChosen(row)}>
          Abort
        </Button>
      ),
    },
  ];

  if (page.data === undefined) return <Pending of={page} rows={12} />;
  const { total, heldBack, heldBackRecords, items } = page.data;
  return (
    <>
      <PageHead title="Transactions">
        {total > 0 && `${plural(total, "open transaction")}`}
        {heldBack > 0 &&
          ` · read_committed consumers are waiting for ${plural(heldBackRecords, "record")} in ${plural(heldBack, "partition")}`}
      </PageHead>
      <Panel flush>
        {total > items.length && <Notice>Only the oldest {grouped(items.length)} transactions are listed.</Notice>}
        <ListTable
          label="Open transactions"
          columns={columns}
          rows={items}
          keyOf={(row) => `${row.id ?? ""} ${row.producerId}`}
          textOf={(row) =>
            [
              nameOf(row),
              row.producerId,
              ...row.partitions.map(({ topic, partition }) => `${topic}-${partition}`),
            ].join(" ")
          }

          empty={
            <NoneVisible things="open transactions" title="No open transactions">
              A producer with a <code>transactional.id</code> is listed here from its first record until it commits or
              aborts. Until then, <code>read_committed</code> consumers cannot read past that record.
            </NoneVisible>
          }
        />
      </Panel>
      {chosen !== null && (
        <Confirm
          title={`Abort the transaction ${nameOf(chosen)}?`}
          onClose={() => setChosen(null)}
          action="Abort transaction"
          isDanger
          change={clusterId === undefined ? LOADING : abortTransaction(clusterId, chosen)}
          mismatch={(plan) =>
            isSameTransaction(chosen, plan.targets[0])
              ? null
              : "The selected transaction has ended, and its producer has started another one. Close this dialog, and check the list."
          }
          command={abortCommand(chosen)}
        >
          {chosen.id == null ? (
            <p>
              This transaction is hanging: no coordinator will complete it. Aborting writes an abort marker to its
              partition, which unblocks read_committed consumers. They skip its records.
            </p>
          ) : (
            <p>
              read_committed consumers skip the transaction's records and continue after them. The producer is fenced:
              restart it if it is still running.
            </p>
          )}
        </Confirm>
      )}
    </>
  );
}
