import { Link } from "@tanstack/react-router";
import type { BrokerNode, Nodes, Overview } from "../../api/types";
import { Bar } from "../../design/Bar";
import { Panel } from "../../design/Panel";
import { Pending } from "../../design/Pending";
import { Status, Tag } from "../../design/Status";
import { bytes, percent, plural } from "../../format/numbers";
import type { Live } from "../../live/useLive";
import { brokerSignal, brokerStateWords, nodeSignal } from "../brokers/brokerSignal";
import { throughputWords } from "../brokers/throughput";
import { usedDisk } from "../brokers/usedDisk";
import styles from "./Overview.module.css";

/** A cell for every node of the cluster. Brokers come first, because they store the records. */
export function NodeStrip({ overview, nodes: live }: { overview: Overview; nodes: Live<Nodes> }) {
  const nodes = live.data;
  const { counts, quorum } = overview;
  return (
    <Panel
      title="Nodes"
      note={`${counts.brokersUp} of ${plural(counts.brokers, "broker")} ${quorum.leader == null ? "known to be up" : "up"}, ${controllerWords(overview)}, ${plural(counts.gateways, "gateway")}`}
      actions={<Link to="/topology">Topology</Link>}
      flush
    >
      {nodes === undefined ? (
        <Pending of={live} rows={3} />
      ) : (
        <div className={styles.nodes}>
          {Object.entries(nodes.brokers).map(([id, broker]) => (
            <BrokerCell key={id} id={id} broker={broker} />
          ))}
          {Object.entries(nodes.controllers).map(([id, controller]) => (
            <div key={id} className={styles.node}>
              <span>
                <Status signal={nodeSignal(controller.up)}>Controller {id}</Status>
                {controller.leader && <Tag tone="accent">leader</Tag>}
              </span>
              <small>{quorumWords(id, quorum)}</small>
            </div>
          ))}
          {Object.entries(nodes.gateways).map(([id, gateway]) => (
            <div key={id} className={styles.node}>
              <span>
                <Status signal={nodeSignal(gateway.up)}>Gateway {id}</Status>
              </span>
              <small>{gateway.coordinates > 0 ? "group coordinator" : "not a group coordinator"}</small>
            </div>
          ))}
        </div>
      )}
    </Panel>
  );
}

function controllerWords({ counts: { controllers, controllersUp }, quorum }: Overview): string {
  return quorum.leader == null ? "no active controller" : `${controllersUp} of ${plural(controllers, "controller")} up`;
}

function quorumWords(id: string, quorum: Overview["quorum"]): string {
  if (quorum.leader == null) return "state unknown";
  const lag = quorum.voters[id]?.lagRecords;
  const behind = lag == null ? "" : lag === 0 ? ", in sync" : `, lag ${plural(lag, "entry", "entries")}`;
  return `term ${quorum.term}${behind}`;
}

function BrokerCell({ id, broker }: { id: string; broker: BrokerNode }) {
  const used = usedDisk(broker.disks);
  return (
    <Link to="/brokers/$broker" params={{ broker: id }} className={styles.node}>
      <span>
        <Status signal={brokerSignal(broker.state)}>Broker {id}</Status>
        {broker.state !== "up" && <Tag tone="warn">{brokerStateWords(broker.state)}</Tag>}
      </span>
      <small>{throughputWords(broker)}</small>
      {used !== null && (
        <span className={styles.disk}>
          <Bar share={used.share} level={used.level} label={`disk of broker ${id}`} />
          <small>
            disk {percent(used.share, 1)}, {bytes(used.usableBytes)} free
          </small>
        </span>
      )}
    </Link>
  );
}
