// The filter and the rate limit of a queue, webhook or target, as the user types them.
import type { Selection, SelectionChange } from "../../api/queues";
import type { Options } from "../../format/shell";

export interface TypedSelection {
  filter: string;
  rate: string;
}

export const NO_SELECTION: Selection = { filter: [], rate_limit: null };

export const typedSelection = ({ filter, rate_limit }: Selection): TypedSelection => ({
  filter: (filter ?? []).join("\n"),
  rate: String(rate_limit ?? ""),
});

/**
 * Only the fields that the user has edited, so that another user's change of the others is kept. An invalid stored
 * filter is always replaced. Null if the rate is not a positive number: the API would take 0 for no limit.
 */
export function selectionChange(before: Selection, typed: TypedSelection): SelectionChange | null {
  const shown = typedSelection(before);
  const text = typed.rate.trim();
  const rate = Number(text);
  if (text !== "" && !(Number.isFinite(rate) && rate > 0)) return null;
  return {
    ...((typed.filter !== shown.filter || before.filter === null) && {
      filter: typed.filter.split("\n").filter((line) => line.trim() !== ""),
    }),
    ...(text !== shown.rate && { rate_limit: rate }),
  };
}

/** The same change as options of a command. */
export const selectionOptions = (change: SelectionChange | null): Options => ({
  "--filter": change?.filter ?? [],
  "--no-filter": change?.filter?.length === 0,
  "--rate-limit": change?.rate_limit ?? null,
});

const WITH_OWN_CONTROL = ["share.filter", "share.rate.limit", "share.paused"];

/** The settings of a group that have no field or button of their own. */
export const otherSettings = (configs: Record<string, string> = {}): Record<string, string> =>
  Object.fromEntries(Object.entries(configs).filter(([name]) => !WITH_OWN_CONTROL.includes(name)));
