// Two Kafka Connect clusters: one with a failed task, and one that does not respond.
const WORKERS = ["10.0.4.1:8083", "10.0.4.2:8083"];
const TRACE = `org.apache.kafka.connect.errors.ConnectException: Exiting WorkerSinkTask due to unrecoverable exception.
\tat org.apache.kafka.connect.runtime.WorkerSinkTask.deliverMessages(WorkerSinkTask.java:632)
\tat org.apache.kafka.connect.runtime.WorkerTask.run(WorkerTask.java:243)
Caused by: org.apache.kafka.connect.errors.ConnectException: Couldn't find or create file '/archive/orders.txt' for FileStreamSinkTask
\tat org.apache.kafka.connect.file.FileStreamSinkTask.start(FileStreamSinkTask.java:75)
\t... 8 more
Caused by: java.nio.file.NoSuchFileException: /archive/orders.txt
\t... 9 more
`;

const task = (id, state = "RUNNING", trace = null) => ({ id, state, worker: WORKERS[id % WORKERS.length], trace });
const connector = (name, type, plugin, state, tasks) => ({
  name,
  type,
  plugin,
  state,
  worker: WORKERS[0],
  trace: null,
  tasks,
});

const known = [
  connector("customers-from-postgres", "source", "io.debezium.connector.postgresql.PostgresConnector", "RUNNING", [
    task(0),
  ]),
  connector("orders-archive", "sink", "org.apache.kafka.connect.file.FileStreamSinkConnector", "RUNNING", [
    task(0),
    task(1, "FAILED", TRACE),
    task(2),
  ]),
  connector("payments-to-search", "sink", "io.aiven.kafka.connect.opensearch.OpensearchSinkConnector", "PAUSED", [
    task(0, "PAUSED"),
    task(1, "PAUSED"),
  ]),
];

export const connectors = () => ({
  clusters: [
    { id: 0, address: "http://connect:8083", problem: null, total: known.length, connectors: known },
    {
      id: 1,
      address: "http://connect-lab:8083",
      problem:
        "no Kafka Connect worker is responding at http://connect-lab:8083: check that it is running and that this gateway can reach it",
      total: 0,
      connectors: [],
    },
  ],
});

export const plugins = () => ({ plugins: known.map(({ plugin, type }) => ({ name: plugin, type })) });

export const connectorConfig = (name) => ({
  config: {
    "connector.class": known.find((each) => each.name === name)?.plugin,
    name,
    password: "(hidden)",
    topics: "orders",
  },
});

const AFTER = { PAUSE: "PAUSED", RESUME: "RUNNING", RESTART: "RUNNING", RESTART_FAILED: "RUNNING" };

export function changeConnector(_cluster, query) {
  const changed = known.find(({ name }) => name === query.get("connector"));
  if (changed === undefined) return;
  if (query.get("change") === "DELETE") return void known.splice(known.indexOf(changed), 1);
  const state = AFTER[query.get("change")];
  changed.state = state;
  for (const each of changed.tasks) Object.assign(each, { state, trace: null });
}
