import { useQuery } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { CONNECTORS_KEY, type ConnectCluster, type Connector, readConnectors } from "../../api/connectors";
import { Button } from "../../design/Controls";
import { Empty, PageHead, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { ListTable } from "../../design/ListTable";
import type { Column } from "../../design/Table";
import { plural } from "../../format/numbers";
import { mayOnCluster, useSession } from "../../session/session";
import { ConnectorPanel, REFRESH_MS } from "./ConnectorPanel";
import styles from "./Connectors.module.css";
import { connectorSignal, failuresOf, tasksWords, worstState } from "./connectorState";
import { CreateConnector } from "./CreateConnector";

const route = getRouteApi("/connectors");

const COLUMNS: Column<Connector>[] = [
  { key: "name", title: "Connector", width: "minmax(180px, 1.4fr)", wraps: true, cell: (row) => <b>{row.name}</b> },
  { key: "type", title: "Type", width: "70px", cell: (row) => row.type },
  {
    key: "state",
    title: "State",
    width: "110px",
    cell: (row) => <Status signal={connectorSignal(row)}>{worstState(row).toLowerCase()}</Status>,
  },
  { key: "tasks", title: "Tasks", width: "minmax(150px, 1fr)", cell: tasksWords },
  {
    key: "plugin",
    title: "Class",
    width: "minmax(200px, 1.4fr)",
    cell: (row) => (
      <span className="soft" title={row.plugin}>
        {row.plugin.slice(row.plugin.lastIndexOf(".") + 1)}
      </span>
    ),
  },
];

/** The state of the Kafka Connect clusters that this gateway is configured to show. */
export function Connectors() {
  const search = route.useSearch();
  const found = useQuery({
    queryKey: CONNECTORS_KEY,
    queryFn: ({ signal }) => readConnectors(signal),
    refetchInterval: REFRESH_MS,
  });
  if (found.data === undefined || failureOf(found) !== null) return <Pending of={found} rows={8} />;
  const connectors = found.data.flatMap((cluster) => cluster.connectors);
  const failed = connectors.filter((connector) => failuresOf(connector).length > 0).length;
  const isKnown = found.data.every((cluster) => cluster.problem == null);
  // The link of a problem names only the connector.
  const chosen = found.data.find((cluster) =>
    search.cluster === undefined
      ? cluster.connectors.some(({ name }) => name === search.connector)
      : cluster.id === search.cluster,
  );
  const connector = chosen?.connectors.find(({ name }) => name === search.connector);
  return (
    <>
      <PageHead title="Connectors">
        {found.data.length > 0 && (isKnown ? plural(connectors.length, "connector") : "– connectors")}
        {failed > 0 && ` · ${failed} failed`}
      </PageHead>
      <div className={styles.page}>
        {found.data.length === 0 && (
          <Panel>
            <Empty title="Kafka Connect is not configured">
              Set <code>taffrail.gateway.connect-url</code> on the gateways to the address of a worker, such as{" "}
              <code>http://connect:8083</code>. This page then shows its connectors.
            </Empty>
          </Panel>
        )}
        {found.data.map((cluster) => (
          <Cluster key={cluster.id} cluster={cluster} marked={cluster === chosen ? search.connector : undefined} />
        ))}
        {chosen !== undefined && connector !== undefined && (
          <ConnectorPanel key={`${chosen.id} ${connector.name}`} cluster={chosen} connector={connector} />
        )}
      </div>
    </>
  );
}

function Cluster({ cluster, marked }: { cluster: ConnectCluster; marked: string | undefined }) {
  const navigate = route.useNavigate();

  const mayCreate = mayOnCluster(useSession(), "ALTER");
  const [isCreating, setCreating] = useState(false);
  const { id, address, problem, connectors } = cluster;
  const open = (connector: string) => void navigate({ search: { cluster: id, connector }, resetScroll: false });
  return (
    <>
      {problem != null ? (
        <Panel title={address} flush>
          <p className={styles.problem}>
            <Status signal="bad">{problem}</Status>
          </p>
        </Panel>
      ) : (
        <Panel
          title={address}
          note={plural(connectors.length, "connector")}
          actions={
            mayCreate && (
              <Button look="primary" onClick={() => setCreating(true)}>
                Create connector
              </Button>
            )
          }
          flush
        >
          <ListTable
            label={`Connectors of ${address}`}
            columns={COLUMNS}
            rows={connectors}
            keyOf={(row) => row.name}
            textOf={(row) => `${row.name} ${row.type} ${worstState(row)} ${row.plugin}`}
            onRow={(row) => open(row.name)}
            isMarked={(row) => row.name === marked}
            empty={
              <Empty title="No connectors yet">A connector copies records between topics and another system.</Empty>
            }
          />
        </Panel>
      )}
      {isCreating && <CreateConnector cluster={cluster} onClose={() => setCreating(false)} onDone={open} />}
    </>
  );
}
