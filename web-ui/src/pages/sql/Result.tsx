import { useMemo } from "react";
import type { Cell, SqlAnswer } from "../../api/sql";
import { Button } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { saveFile } from "../../design/saveFile";
import { type Column, Table } from "../../design/Table";
import { answerWords, cellText, csvOf, planOf, widthOf } from "./answer";
import styles from "./Sql.module.css";

/** The rows of a result, and which records were not read. */
export function Result({ answer }: { answer: SqlAnswer }) {
  const plan = planOf(answer);
  const save = (raw: boolean) => saveFile("result.csv", "text/csv", [csvOf(answer, raw)]);
  return (
    <Panel
      title="Result"
      note={answerWords(answer)}
      actions={
        <>
          <Button onClick={() => save(false)}>Save CSV</Button>
          <Button
            look="quiet"
            title="Without an apostrophe before text that a spreadsheet would evaluate as a formula"

            onClick={() => save(true)}
          >
            Save raw CSV
          </Button>
        </>
      }
      flush
    >
      {answer.notes.length > 0 && (
        <ul className={styles.notes} aria-label="Notes">
          {answer.notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
      {plan === null ? (
        <Rows answer={answer} />
      ) : (
        <pre className={styles.plan} tabIndex={0}>
          {plan}
        </pre>
      )}
    </Panel>
  );
}

function Rows({ answer }: { answer: SqlAnswer }) {
  const columns = useMemo<Column<Cell[]>[]>(
    () =>
      answer.columns.map((column, index) => ({
        key: String(index),
        title: column.name,
        hint: column.type,
        numeric: column.numeric,
        width: widthOf(column),
        cell: (row) => <Shown cell={row[index] ?? null} />,
      })),
    [answer],
  );
  return (
    <Table
      label="Result"
      columns={columns}
      count={answer.rows.length}
      rowAt={(index) => answer.rows[index]}
      height="60vh"
      empty={<Empty title="No rows">The query returned no rows.</Empty>}
    />
  );
}

function Shown({ cell }: { cell: Cell }) {
  if (cell === null) return <span className="soft">–</span>;
  const text = cellText(cell);
  return <span title={text}>{text}</span>;
}
