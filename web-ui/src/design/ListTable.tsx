import { type ReactNode, useState } from "react";
import { Search } from "./Controls";
import { Pager } from "./Pager";
import { Empty } from "./Panel";
import { type Column, Table } from "./Table";
import styles from "./Table.module.css";

const PAGE_ROWS = 15;

interface ListTableProps<Row> {
  /** In the plural, such as "Queues". */
  label: string;
  columns: Column<Row>[];
  rows: readonly Row[];
  keyOf: (row: Row) => string | number;
  /** The text that the search covers, which should be all that the row displays. */
  textOf: (row: Row) => string;
  onRow?: (row: Row) => void;
  isMarked?: (row: Row) => boolean;
  rowHeight?: number;
  empty?: ReactNode;
}

/** A list that is loaded completely, with a search and pages. It opens the page of the marked row. */
export function ListTable<Row>({ rows, keyOf, textOf, empty, ...table }: ListTableProps<Row>) {
  const [search, setSearch] = useState("");
  const words = search.toLowerCase().split(/\s+/);
  const found = rows.filter((row) => words.every((word) => textOf(row).toLowerCase().includes(word)));

  const marked = found.find((row) => table.isMarked?.(row));
  const markedKey = marked === undefined ? null : keyOf(marked);
  const [turned, setTurned] = useState<{ page: number; search: string; markedKey: typeof markedKey } | null>(null);
  const isTurned = turned?.search === search && (markedKey === null || turned.markedKey === markedKey);
  const lastPage = Math.max(0, Math.ceil(found.length / PAGE_ROWS) - 1);
  const pageOfMarked = marked === undefined ? 0 : Math.floor(found.indexOf(marked) / PAGE_ROWS);
  const page = isTurned ? Math.min(turned.page, lastPage) : pageOfMarked;
  const shown = found.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS);
  const turnTo = (next: number) =>
    next < 0 || next > lastPage ? null : () => setTurned({ page: next, search, markedKey });

  return (
    <>
      {(rows.length > 1 || search !== "") && (
        <div className={styles.tools}>
          <Search
            value={search}
            onChange={setSearch}
            placeholder={`Search ${table.label.replace(/^[A-Z](?![A-Z])/, (first) => first.toLowerCase())}`}
          />
          <Pager
            first={page * PAGE_ROWS}
            shown={shown.length}
            total={found.length}
            onPrevious={turnTo(page - 1)}
            onNext={turnTo(page + 1)}
          />
        </div>
      )}
      <Table
        {...table}
        count={shown.length}
        rowAt={(index) => shown[index]}
        keyAt={(index) => keyOf(shown[index]!)}
        empty={rows.length === 0 ? empty : <Empty title={`No results for “${search}”`} />}
      />
    </>
  );
}
