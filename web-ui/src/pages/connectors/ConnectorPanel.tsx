import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import {
  CONNECTORS_KEY,
  changeConnector,
  deleteConnector,
  readConnectorConfig,
  type ConnectCluster,
  type Connector,
  type ConnectorChange,
  type ConnectorTask,
} from "../../api/connectors";
import { Confirm } from "../../design/Confirm";
import { Button, Code } from "../../design/Controls";
import { Empty, Panel } from "../../design/Panel";
import { Failure } from "../../design/Pending";
import { Selected } from "../../design/Selected";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { taffrail } from "../../format/shell";
import { mayOnCluster, useSession } from "../../session/session";
import { writeSettings } from "../topics/settingLines";
import { ChangeConnector } from "./ChangeConnector";
import styles from "./Connectors.module.css";
import { changeCommand, failuresOf, stateSignal } from "./connectorState";

export const REFRESH_MS = 5_000;

const TASKS: Column<ConnectorTask>[] = [
  { key: "id", title: "Task", width: "60px", numeric: true, cell: (task) => task.id },
  {
    key: "state",
    title: "State",
    width: "120px",
    cell: (task) => <Status signal={stateSignal(task.state)}>{task.state.toLowerCase()}</Status>,
  },
  {
    key: "worker",
    title: "Worker",
    width: "minmax(160px, 1fr)",
    cell: (task) => <span className="soft">{task.worker ?? "none"}</span>,
  },
];

const EFFECTS: Record<ConnectorChange, { action: string; text: string }> = {
  PAUSE: {
    action: "Pause",
    text: "The tasks pause until you resume the connector. Records remain in their topics or in the source system.",
  },
  RESUME: { action: "Resume", text: "The tasks continue from where they were paused." },
  RESTART: {
    action: "Restart",
    text: "The connector and all of its tasks restart, and continue from their committed offsets.",
  },
  RESTART_FAILED: {
    action: "Restart failed",
    text: "Only the failed connector or tasks restart. Running tasks are not affected.",
  },
};

/** One connector: its tasks, its failures and their causes, and its actions. */
export function ConnectorPanel({ cluster, connector }: { cluster: ConnectCluster; connector: Connector }) {
  const mayChange = mayOnCluster(useSession(), "ALTER");
  const [asked, setAsked] = useState<ConnectorChange | null>(null);
  const [dialog, setDialog] = useState<"change" | "delete" | null>(null);
  const config = useQuery({
    queryKey: [...CONNECTORS_KEY, cluster.id, connector.name],
    queryFn: ({ signal }) => readConnectorConfig(cluster.id, connector.name, signal),
    refetchInterval: REFRESH_MS,
    enabled: mayChange,
    gcTime: 0,
  });
  const close = () => setDialog(null);
  const failures = failuresOf(connector);
  const isRunning = connector.state !== "PAUSED" && connector.state !== "STOPPED";
  const offered: ConnectorChange[] = [
    ...(failures.length > 0 ? (["RESTART_FAILED"] as const) : []),
    "RESTART",
    isRunning ? "PAUSE" : "RESUME",
  ];
  return (
    <Selected label="Selected connector">
      <Panel
        title={connector.name}
        flush
        actions={
          mayChange && (
            <>
              <Button
                disabledBecause={config.isError && "The settings are not loaded."}
                isBusy={config.isPending}
                onClick={() => setDialog("change")}
              >
                Change
              </Button>
              {offered.map((change) => (
                <Button key={change} onClick={() => setAsked(change)}>
                  {EFFECTS[change].action}
                </Button>
              ))}
              <Button look="danger" onClick={() => setDialog("delete")}>
                Delete
              </Button>
            </>
          )
        }
      >
        <Table
          label={`Tasks of ${connector.name}`}
          columns={TASKS}
          count={connector.tasks.length}
          rowAt={(index) => connector.tasks[index]}
          empty={<Empty title="No tasks" />}
        />
        {failures.length > 0 && (
          <ul className={styles.failures} aria-label="Failures">
            {failures.map(({ part, reason, trace }) => (
              <li key={part}>
                <Status signal="bad">
                  {part} has failed: {reason}
                </Status>
                {trace !== "" && (
                  <details>
                    <summary>Stack trace</summary>
                    <Code text={trace} label={`stack trace of ${part}`} />
                  </details>
                )}
              </li>
            ))}
          </ul>
        )}
        {asked !== null && (
          <Confirm
            title={`${EFFECTS[asked].action}: ${connector.name}?`}
            onClose={() => setAsked(null)}
            action={EFFECTS[asked].action}
            change={changeConnector(cluster.id, connector.name, asked)}
            command={changeCommand(cluster, connector.name, asked)}
          >
            <p>{EFFECTS[asked].text}</p>
          </Confirm>
        )}
      </Panel>
      <Failure of={config} title="The settings could not be loaded" />
      {config.data !== undefined && (
        <Panel title="Settings">
          <Code text={writeSettings(config.data)} label={`Settings of ${connector.name}`} />
        </Panel>
      )}
      {dialog === "change" && config.data !== undefined && (
        <ChangeConnector cluster={cluster.id} connector={connector.name} config={config.data} onClose={close} />
      )}
      {dialog === "delete" && (
        <Confirm
          title={`Delete the connector ${connector.name}?`}
          action="Delete connector"
          isDanger
          change={deleteConnector(cluster.id, connector.name)}
          command={taffrail("connector delete", [connector.name], { "--connect": cluster.address })}
          onClose={close}
        />
      )}
    </Selected>
  );
}
