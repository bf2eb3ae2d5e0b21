import type { Change } from "../../api/change";
import { Confirm } from "../../design/Confirm";
import { Button } from "../../design/Controls";
import type { Column } from "../../design/Table";

/** A table column with a button that removes its row. */
export function removalColumn<Row>(
  action: string,
  onClick: (row: Row) => void,
  describe?: (row: Row) => string,
): Column<Row> {
  return {
    key: "remove",
    title: <span className="visually-hidden">{action}</span>,
    width: "84px",
    numeric: true,
    cell: (row) => (
      <Button look="quiet" onClick={() => onClick(row)} aria-label={describe?.(row)}>
        {action}
      </Button>
    ),
  };
}

export function ConfirmRemoval({
  text,
  ...props
}: {
  title: string;
  text: string;
  action: string;
  change: Change;
  onClose: () => void;
}) {
  return (
    <Confirm
      {...props}
      isDanger
      mismatch={(plan) => (plan.targets.length > 0 ? null : "It has already been removed. Reload the page.")}
    >
      <p>{text}</p>
    </Confirm>
  );
}
