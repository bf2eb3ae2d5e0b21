import { Link } from "@tanstack/react-router";
import { useEffect } from "react";
import { type DeadLetters, type Queue, redriveOnly, type SourceRecord } from "../../api/queues";
import { useAction } from "../../api/useAction";
import { Button } from "../../design/Controls";
import { Dialog } from "../../design/Dialog";
import { Loading, Notice, ProblemNote } from "../../design/Panel";
import { type Column, Table } from "../../design/Table";
import { resendSummary, waitingSummary } from "./queueState";

type Letter = DeadLetters["waiting_records"][number];

const VIRTUAL_FROM = 10;

/** The dead letters of one queue that have not been redriven. */
export function DeadLetterList({ queue, onClose }: { queue: Pick<Queue, "topic" | "group">; onClose: () => void }) {
  const { run, result, problem, isRunning } = useAction(async (only: SourceRecord[]) => ({
    only,
    ...(await redriveOnly(queue, only)),
  }));
  useEffect(() => run([]), []); // oxlint-disable-line react-hooks/exhaustive-deps
  const letters = result?.waiting_records ?? [];
  const columns: Column<Letter>[] = [
    {
      key: "record",
      title: "Record",
      hint: "partition@offset",
      width: "minmax(90px, 0.6fr)",
      narrowWidth: "90px",
      cell: ({ partition, offset }) => (
        <Link
          to="/topics/$topic/records/$partition/$offset"
          params={{ topic: queue.topic, partition: String(partition), offset: String(offset) }}
          target="_blank"
        >
          {partition}@{offset}
        </Link>
      ),
    },
    { key: "attempts", title: "Attempts", width: "80px", numeric: true, cell: (letter) => letter.delivery_count },
    {
      key: "reason",
      title: "Reason",
      width: "minmax(140px, 2fr)",
      cell: ({ message }) => <span title={message}>{message}</span>,
    },
    {
      key: "resend",
      title: <span className="visually-hidden">Resend</span>,
      width: "84px",
      narrowWidth: "76px",
      numeric: true,
      cell: ({ partition, offset }) => (
        <Button
          look="quiet"
          disabled={isRunning}
          onClick={() => run([{ partition, offset }])}
          aria-label={`Resend ${partition}@${offset}`}
        >
          Resend
        </Button>
      ),
    },
  ];
  return (
    <Dialog
      title={`Dead letters of ${queue.group}`}
      open
      wide
      onClose={onClose}
      footer={
        <>
          <Button disabled={isRunning} onClick={() => run([])}>
            Check again
          </Button>
          <Button onClick={onClose}>Close</Button>
        </>
      }
    >
      {problem !== null && <ProblemNote problem={problem} />}
      {isRunning && <Loading rows={3} />}
      {result !== undefined && result.only.length > 0 && <Notice>{resendSummary(result)}</Notice>}
      {result !== undefined && <p>{waitingSummary(result)}</p>}
      {letters.length > 0 && (
        <Table
          label="Dead letters"
          columns={columns}
          count={letters.length}
          rowAt={(index) => letters[index]}
          keyAt={(index) => index}
          {...(letters.length > VIRTUAL_FROM ? { height: 360 } : {})}
        />
      )}
    </Dialog>
  );
}
