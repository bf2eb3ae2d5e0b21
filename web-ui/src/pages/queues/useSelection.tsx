import { type ReactNode, useState } from "react";
import type { Selection, SelectionChange } from "../../api/queues";
import { Field, TextField } from "../../design/Controls";
import { NO_SELECTION, selectionChange, typedSelection } from "./selection";

/**
 * The fields for a filter and a rate limit.
 * @returns `change` is null while a field is invalid
 */
export function useSelection(current: Selection = NO_SELECTION): { change: SelectionChange | null; fields: ReactNode } {
  const [before] = useState(current);
  const [typed, setTyped] = useState(typedSelection(before));
  const change = selectionChange(before, typed);
  return {
    change,
    fields: (
      <>
        <Field
          label="Filter"
          hint="Optional, one condition per line. A record that fails any of them is finished without a delivery"
        >
          <textarea
            rows={2}
            value={typed.filter}
            placeholder="/status=paid"
            onChange={(event) => setTyped({ ...typed, filter: event.target.value })}
            spellCheck={false}
          />
        </Field>
        <TextField
          label="Rate limit"
          hint={
            change === null
              ? "Enter a number above 0, such as 0.5 or 100, or nothing for no limit"
              : "Optional, in records per second"
          }
          isInvalid={change === null}
          value={typed.rate}
          onChange={(rate) => setTyped({ ...typed, rate })}
        />
      </>
    ),
  };
}
