import type { HealthProblem } from "../../api/types";

export interface Keeping {
  topic: string;
  /** To be added to retention.groups. */
  group: string | null;
  /** The limit to be removed. */
  setting: string | null;
}

const COMMAND = /: taffrail topic alter (?<topic>\S+)(?<hold> --keep-for .+?)?(?: -c (?<setting>\S+)=-1)?$/s;

/** The change that the command at the end of a warning's advice makes, or null. */
export function keepingOf({ type, name, advice }: Pick<HealthProblem, "type" | "name" | "advice">): Keeping | null {
  const { topic, hold, setting = null } = COMMAND.exec(advice)?.groups ?? {};
  return type !== "unread_at_risk" || topic === undefined
    ? null
    : { topic, group: hold === undefined ? null : (name ?? null), setting };
}
