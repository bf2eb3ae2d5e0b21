import { describe, expect, it } from "vitest";
import { asCurl } from "../src/api/admin";
import { changeConnector, type Connector } from "../src/api/connectors";
import { ENTRIES, isOffered } from "../src/app/nav";
import { changeCommand, connectorSignal, failuresOf, tasksWords } from "../src/pages/connectors/connectorState";
import { OPERATIONS, type Session } from "../src/session/session";
import { readConnectorSettings } from "../src/pages/connectors/connectorSettings";

const trace =
  "org.apache.kafka.connect.errors.ConnectException: cannot write\n\tat a.B.c(B.java:1)\nCaused by: java.nio.file.NoSuchFileException: /missing/orders.txt\n\t... 7 more\n";
const task = (id: number, state: string) => ({ id, state, worker: "w:8083", trace: state === "FAILED" ? trace : null });
const orders: Connector = {
  name: "orders 1",
  type: "sink",
  plugin: "a.B",
  state: "RUNNING",
  worker: "w:8083",
  trace: null,
  tasks: [task(0, "RUNNING"), task(1, "FAILED")],
};

describe("a connector", () => {
  it("is as well as its worst part, and says why that has failed", () => {
    expect(connectorSignal(orders)).toBe("bad");
    expect(connectorSignal({ ...orders, state: "PAUSED", tasks: [task(0, "PAUSED")] })).toBe("off");
    expect(tasksWords(orders)).toBe("1 running, 1 failed");
    expect(failuresOf(orders).map(({ part, reason }) => [part, reason])).toEqual([
      ["Task 1", "NoSuchFileException: /missing/orders.txt"],
    ]);
  });

  it("is changed at the cluster of its number", () => {
    expect(asCurl(changeConnector(1, "orders 1", "RESTART_FAILED"), "http://x")).toBe(
      "curl -X POST 'http://x/ui/v1/connectors/1?connector=orders+1&change=RESTART_FAILED'",
    );
    expect(changeCommand({ address: "http://c:8083" }, "orders 1", "RESTART_FAILED")).toBe(
      "./taffrail connector restart --failed 'orders 1' --connect http://c:8083",
    );
  });
});

it("the page of connectors is offered where the gateway knows Kafka Connect", () => {
  const session: Session = {
    isAsked: false,
    hasOpenId: false,
    user: null,
    onCluster: [...OPERATIONS],
    createsTopics: true,
    clusterId: null,
    hasConnect: false,
  };
  const page = ENTRIES.find(({ to }) => to === "/connectors")!;
  expect([
    isOffered(page, session),
    isOffered(page, { ...session, hasConnect: true }),
    isOffered(page, { ...session, hasConnect: true, onCluster: [] }),
  ]).toEqual([false, true, false]);
});

describe("the settings of a new connector", () => {
  it("are lines or JSON", () => {
    const settings = { name: "a", "batch.size": "9007199254740993" };
    for (const text of [
      "# a=b\nname=a\nbatch.size = 9007199254740993",
      '{"name":"a","batch.size":9007199254740993}',
      '{"name":"a","config":{"batch.size":"9007199254740993"}}',
    ]) {
      expect(readConnectorSettings(text)).toEqual({ settings, problem: null });
    }
  });

  it("are rejected rather than read in part", () => {
    for (const text of ['{"a":1', '{"topics":["a"]}', '{"config":{},"initial_state":"PAUSED"}', "topics"])
      expect(readConnectorSettings(text).problem).not.toBeNull();
  });
});
