import type { Effect } from "../api/plan";
import { Notice } from "./Panel";

/** The effects of a plan, as reported by the server. */
export function Effects({ effects }: { effects: Effect[] }) {
  return (
    <div data-effects>
      {effects.map(({ text, is_loss: isLoss }) =>
        isLoss ? <Notice key={text}>{text}</Notice> : <p key={text}>{text}</p>,
      )}
    </div>
  );
}
