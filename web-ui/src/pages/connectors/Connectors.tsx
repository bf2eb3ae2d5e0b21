import { useQuery, useQueryClient } from "@tanstack/react-query";
import { getRouteApi } from "@tanstack/react-router";
import { useState } from "react";
import { CONNECTORS_KEY, type ConnectCluster, type Connector, readConnectors } from "../../api/connectors";
import { Button } from "../../design/Controls";
import { Empty, PageHead, Panel } from "../../design/Panel";
import { failureOf, Pending } from "../../design/Pending";
import { Status } from "../../design/Status";
import { type Column, Table } from "../../design/Table";
import { plural } from "../../format/numbers";
import { mayOnCluster, useSession } from "../../session/session";
import { ConnectorPanel } from "./ConnectorPanel";
import styles from "./Connectors.module.css";
import { connectorSignal, failuresOf, tasksWords } from "./connectorState";
import { CreateConnector } from "./CreateConnector";

const REFRESH_MS = 5_000;

const route = getRouteApi("/connectors");

const COLUMNS: Column<Connector>[] = [
  { key: "name", title: "Connector", width: "minmax(180px, 1.4fr)", cell: (row) => <b>{row.name}</b> },
  { key: "type", title: "Type", width: "70px", cell: (row) => row.type },
  {
    key: "state",
    title: "State",
    width: "110px",
    cell: (row) => <Status signal={connectorSignal(row)}>{row.state.toLowerCase()}</Status>,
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
  const chosen = found.data.find((cluster) => cluster.id === (search.cluster ?? 0));
  const connector = chosen?.connectors.find(({ name }) => name === search.connector);
  return (
    <>
      <PageHead title="Connectors">
        {found.data.length > 0 && plural(connectors.length, "connector")}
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
  const cache = useQueryClient();
  const mayCreate = mayOnCluster(useSession(), "ALTER");
  const [isCreating, setCreating] = useState(false);
  const { id, address, problem, total, connectors } = cluster;
  const open = (connector: string) => void navigate({ search: { cluster: id, connector } });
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
          note={total > connectors.length ? `the first ${connectors.length} of ${total}` : plural(total, "connector")}
          actions={
            mayCreate && (
              <Button look="primary" onClick={() => setCreating(true)}>
                Create connector
              </Button>
            )
          }
          flush
        >
          <Table
            label={`Connectors of ${address}`}
            columns={COLUMNS}
            count={connectors.length}
            rowAt={(index) => connectors[index]}
            keyAt={(index) => connectors[index]?.name ?? index}
            onRow={(row) => open(row.name)}
            isMarked={(row) => row.name === marked}
            empty={
              <Empty title="No connectors yet">A connector copies records between topics and another system.</Empty>
            }
          />
        </Panel>
      )}
      {isCreating && (
        <CreateConnector
          cluster={cluster}
          onClose={() => setCreating(false)}
          onDone={(connector) => {
            void cache.invalidateQueries({ queryKey: CONNECTORS_KEY });
            open(connector);
          }}
        />
      )}
    </>
  );
}
