import type { ConnectCluster, Connector, ConnectorChange } from "../../api/connectors";
import type { Signal } from "../../design/Status";
import { type ShellCommand, taffrail } from "../../format/shell";

// Kafka's names for the states of connectors and tasks.
const SIGNALS: Record<string, Signal> = { RUNNING: "ok", RESTARTING: "warn", UNASSIGNED: "warn", FAILED: "bad" };

export const stateSignal = (state: string): Signal => SIGNALS[state] ?? "off";

/** The worst state among the connector and its tasks. */
export function worstState({ state, tasks }: Connector): string {
  const states = [state, ...tasks.map((task) => task.state)];
  const worst = (signal: Signal) => states.find((each) => stateSignal(each) === signal);
  return worst("bad") ?? worst("warn") ?? state;
}

export const connectorSignal = (connector: Connector): Signal => stateSignal(worstState(connector));

/** Such as "2 running, 1 failed". */
export function tasksWords({ tasks }: Pick<Connector, "tasks">): string {
  const counts = new Map<string, number>();
  for (const { state } of tasks) counts.set(state, (counts.get(state) ?? 0) + 1);
  return counts.size === 0 ? "none" : [...counts].map(([state, count]) => `${count} ${state.toLowerCase()}`).join(", ");
}

export interface Failure {
  part: string;
  /** The message of the root cause. */
  reason: string;
  trace: string;
}

/** The last line that names a cause, without the stack frames. */
export function reasonOf(trace: string): string {
  const messages = trace.split("\n").filter((line) => line.trim() !== "" && !/^\s+(at |\.\.\. \d+ )/.test(line));
  const cause = messages.findLast((line) => line.startsWith("Caused by: ")) ?? messages[0] ?? "unknown cause";
  return cause.replace(/^Caused by: /, "").replace(/^([\w$]+\.)+(?=[A-Z])/, "");
}

/** The failures of the connector and of its tasks. */
export const failuresOf = ({ state, trace, tasks }: Connector): Failure[] =>
  [
    { part: "The connector", state, trace },
    ...tasks.map((task) => ({ part: `Task ${task.id}`, state: task.state, trace: task.trace })),
  ]
    .filter((each) => each.state === "FAILED")
    .map((each) => ({ part: each.part, reason: reasonOf(each.trace ?? ""), trace: each.trace ?? "" }));

const WORDS: Record<ConnectorChange, string> = {
  PAUSE: "pause",
  RESUME: "resume",
  RESTART: "restart",
  RESTART_FAILED: "restart --failed",
};

/** The equivalent command line. */
export const changeCommand = (
  { address }: Pick<ConnectCluster, "address">,
  connector: string,
  change: ConnectorChange,
): ShellCommand => taffrail(`connector ${WORDS[change]}`, [connector], { "--connect": address });
