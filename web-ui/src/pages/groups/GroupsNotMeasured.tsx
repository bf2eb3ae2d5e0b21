import { Notice } from "../../design/Panel";
import { grouped } from "../../format/numbers";

/** As `GroupSnapshots.GROUPS_MAX` in the gateway. */
export const MEASURED_GROUPS_MAX = 1_000;

/** Shown with lags and lists of groups that may be incomplete. */
export function GroupsNotMeasured() {
  return (
    <Notice>
      Some groups are not measured. The gateway measures the first {grouped(MEASURED_GROUPS_MAX)} groups by name, while
      their coordinators respond. A group's own page always shows its current lag.
    </Notice>
  );
}
