import { useVirtualizer } from "@tanstack/react-virtual";
import {
  type KeyboardEvent,
  memo,
  type MouseEvent,
  type ReactNode,
  useCallback,
  useEffect,
  useMemo,
  useRef,
} from "react";
import { SidewaysHint } from "./Sideways";
import styles from "./Table.module.css";
import { useNarrow } from "./useWide";

export interface Column<Row> {
  key: string;
  title: ReactNode;
  /** Explains a short title. */
  hint?: string;
  cell: (row: Row, index: number) => ReactNode;
  /** Numbers are right-aligned. */
  numeric?: boolean;
  /** A CSS grid track. Tables on one page align by using the same tracks. */
  width?: string;
  /** On a phone, the columns with this track come first, so that they are visible without scrolling. */
  narrowWidth?: string;
  sortable?: boolean;
  /** Long content continues on more lines. Only for a table without a `height`, whose rows can grow. */
  wraps?: boolean;
}

export interface Sort {
  key: string;
  order: "asc" | "desc";
}

interface TableProps<Row> {
  label: string;
  columns: Column<Row>[];
  /** The total number of rows. With `rowAt`, they need not all be loaded. */
  count: number;
  /** Undefined for a row that is still loading. */
  rowAt: (index: number) => Row | undefined;
  keyAt?: (index: number) => string | number;
  sort?: Sort;
  onSort?: (sort: Sort) => void;
  /** The height of the scrolling body in px. Without it, the table is as tall as its rows. */
  height?: number | string;
  rowHeight?: number;
  /** Reports the visible rows. */
  onRange?: (first: number, last: number) => void;
  onRow?: (row: Row) => void;
  isMarked?: (row: Row) => boolean;
  /** The index of a row to scroll into view, if it was selected elsewhere. */
  revealed?: number;
  empty?: ReactNode;
}

const ROW_HEIGHT_PX = 34;
const OVERSCAN_ROWS = 12;

const track = (column: Pick<Column<never>, "width">) => column.width ?? "minmax(90px, 1fr)";
const COLUMN_GAP_PX = 16;
const ROW_PADDING_PX = 32;

/** The minimum width of a table, below which it scrolls horizontally. */
export function minWidthPx(columns: Pick<Column<never>, "width">[]): number {
  const least = columns.map((column) => Number.parseInt(/(\d+)px/.exec(track(column))?.[1] ?? "0", 10));
  return least.reduce((sum, each) => sum + each, 0) + COLUMN_GAP_PX * (columns.length - 1) + ROW_PADDING_PX;
}

/** Clicking the sorted column again reverses the order. A numeric column starts descending. */
export function nextSort<Row>(current: Sort | undefined, column: Column<Row>): Sort {
  if (current?.key === column.key) return { key: column.key, order: current.order === "asc" ? "desc" : "asc" };
  return { key: column.key, order: column.numeric === true ? "desc" : "asc" };
}

function forPhone<Row>(columns: Column<Row>[]): Column<Row>[] {
  const first = columns.flatMap((column) =>
    column.narrowWidth === undefined ? [] : [{ ...column, width: column.narrowWidth }],
  );
  return [...first, ...columns.filter((column) => column.narrowWidth === undefined)];
}

/** A virtualized table, which renders only the visible rows. */
export function Table<Row>(props: TableProps<Row>) {
  const {
    label,
    count,
    rowAt,
    keyAt,
    sort,
    onSort,
    height,
    rowHeight = ROW_HEIGHT_PX,
    onRange,
    onRow,
    isMarked,
    revealed = -1,
    empty,
  } = props;
  const isNarrow = useNarrow();
  const columns = useMemo(() => (isNarrow ? forPhone(props.columns) : props.columns), [isNarrow, props.columns]);
  const body = useRef<HTMLDivElement>(null);
  const isVirtual = height !== undefined;
  const virtual = useVirtualizer({
    count: isVirtual ? count : 0,
    getScrollElement: () => body.current,
    estimateSize: () => rowHeight,
    overscan: OVERSCAN_ROWS,
    initialRect: { width: 1000, height: 800 },
    onChange: (instance) => {
      const items = instance.getVirtualItems();
      const first = items[0];
      const last = items[items.length - 1];
      if (first !== undefined && last !== undefined) onRange?.(first.index, last.index);
    },
  });
  useEffect(() => {
    if (revealed < 0) return;
    if (isVirtual) virtual.scrollToIndex(revealed);
    (isVirtual ? body.current : body.current?.querySelector(`[aria-rowindex="${revealed + 2}"]`))?.scrollIntoView({
      block: "nearest",
    });
  }, [revealed, isVirtual, virtual]);
  const pressed = useRef(onRow);
  useEffect(() => {
    pressed.current = onRow;
  });
  const press = useCallback((row: Row) => pressed.current?.(row), []);
  const tracks = columns.map(track).join(" ");
  const drawn = isVirtual
    ? virtual.getVirtualItems().map((item) => item.index)
    : Array.from({ length: count }, (_, index) => index);
  const firstTop = isVirtual ? (virtual.getVirtualItems()[0]?.start ?? 0) : 0;

  return (
    <div
      ref={body}
      className={styles.scroll}
      style={isVirtual ? { maxHeight: height, overflowY: "auto" } : undefined}
      tabIndex={0}
      role="region"
      aria-label={label}
    >
      <SidewaysHint of={body} />
      <div
        role="table"
        aria-label={label}
        aria-rowcount={count + 1}
        className={styles.table}
        style={{ minWidth: minWidthPx(columns), ["--tracks" as string]: tracks }}
      >
        <div role="rowgroup" className={styles.headGroup}>
          <div role="row" className={styles.head}>
            {columns.map((column) => (
              <Heading key={column.key} column={column} sort={sort} onSort={onSort} />
            ))}
          </div>
        </div>
        <div role="rowgroup" style={isVirtual ? { height: virtual.getTotalSize(), paddingTop: firstTop } : undefined}>
          {drawn.map((index) => {
            const row = rowAt(index);
            return (
              <BodyRow
                key={keyAt?.(index) ?? index}
                row={row}
                index={index}
                columns={columns}
                height={rowHeight}
                isMarked={row !== undefined && isMarked?.(row) === true}
                onPress={onRow === undefined ? undefined : press}
              />
            );
          })}
        </div>
      </div>
      {count === 0 && empty}
    </div>
  );
}

interface BodyRowProps<Row> {
  row: Row | undefined;
  index: number;
  columns: Column<Row>[];
  height: number;
  isMarked: boolean;
  onPress: ((row: Row) => void) | undefined;
}

/** Enter activates a row, and the arrow keys move between rows. */
function onKey(event: KeyboardEvent<HTMLElement>, press: () => void): void {
  const { nextElementSibling: next, previousElementSibling: previous } = event.currentTarget;
  if (event.key === "Enter") return press();
  const goal = { ArrowDown: next, ArrowUp: previous }[event.key];
  if (!(goal instanceof HTMLElement)) return undefined;
  event.preventDefault();
  return goal.focus();
}

function titleIfTruncated({ target }: MouseEvent<HTMLElement>): void {
  const cell = (target as HTMLElement).closest<HTMLElement>("[role=cell]");
  if (cell !== null) cell.title = cell.scrollWidth > cell.clientWidth ? cell.innerText : "";
}

function DrawnRow<Row>({ row, index, columns, height, isMarked, onPress }: BodyRowProps<Row>) {
  const isPressable = onPress !== undefined && row !== undefined;
  return (
    <div
      role="row"
      aria-rowindex={index + 2}
      className={`${styles.row} ${onPress !== undefined ? styles.pressable : ""} ${isMarked ? styles.marked : ""}`}
      style={columns.some((column) => column.wraps) ? { minHeight: height } : { height }}
      tabIndex={onPress === undefined ? undefined : 0}
      onPointerOver={titleIfTruncated}
      onClick={isPressable ? () => onPress(row) : undefined}
      onKeyDown={
        isPressable ? (event) => event.target === event.currentTarget && onKey(event, () => onPress(row)) : undefined
      }
    >
      {columns.map((column) => (
        <div
          key={column.key}
          role="cell"

          className={`${column.numeric === true ? styles.numeric : styles.cell} ${column.wraps === true ? styles.wraps : ""}`}
        >
          {row === undefined ? <span className={styles.waiting} /> : column.cell(row, index)}
        </div>
      ))}
    </div>
  );
}

/** Re-rendered only when the row or the columns change, so scrolling renders only newly visible rows. */
const BodyRow = memo(DrawnRow) as typeof DrawnRow;

function Heading<Row>({
  column,
  sort,
  onSort,
}: {
  column: Column<Row>;
  sort: Sort | undefined;
  onSort: ((sort: Sort) => void) | undefined;
}) {
  const isSorted = sort?.key === column.key;
  const direction = isSorted ? (sort.order === "asc" ? "ascending" : "descending") : undefined;
  return (
    <div
      role="columnheader"
      aria-sort={direction}
      className={column.numeric === true ? styles.numeric : styles.cell}
      title={column.hint}
    >
      {column.sortable === true && onSort !== undefined ? (
        <button type="button" onClick={() => onSort(nextSort(sort, column))}>
          {column.title}
          <span aria-hidden="true" className={isSorted ? styles.arrow : styles.noArrow}>
            {isSorted && sort.order === "asc" ? "↑" : "↓"}
          </span>
        </button>
      ) : (
        column.title
      )}
    </div>
  );
}
