// The permissions that each kind of client needs, as in the presets of the CLI. READ and WRITE imply DESCRIBE.
import { type Acl, CLUSTER_NAME, type ResourceType } from "../../api/access";
import type { Operation } from "../../session/session";

export type Grant = Pick<Acl, "resource_type" | "resource_name" | "pattern_type" | "operation">;
type Pattern = Acl["pattern_type"];
export type Preset = "producer" | "consumer" | "queue" | "webhook" | "streams" | "operator";
export type Names = Partial<Record<"topic" | "group" | "transaction" | "application" | "output", string>>;

export const PRESETS: Record<
  Preset,
  { name: string; fields: { key: keyof Names; label: string; isOptional?: true }[] }
> = {
  producer: {
    name: "Producer",
    fields: [
      { key: "topic", label: "Topic" },
      { key: "transaction", label: "Transactional id", isOptional: true },
    ],
  },
  consumer: {
    name: "Consumer",
    fields: [
      { key: "topic", label: "Topic" },
      { key: "group", label: "Consumer group" },
    ],
  },
  queue: {
    name: "Queue owner",
    fields: [
      { key: "topic", label: "Topic" },
      { key: "group", label: "Queue" },
    ],
  },
  webhook: { name: "Webhook owner", fields: [{ key: "topic", label: "Topic" }] },
  streams: {
    name: "Streams application",
    fields: [
      { key: "application", label: "Application id" },
      { key: "topic", label: "Input topic" },
      { key: "output", label: "Output topic", isOptional: true },
    ],
  },
  operator: { name: "Read-only operator", fields: [] },
};

const on = (type: ResourceType, name: string, pattern: Pattern, ...operations: Operation[]): Grant[] =>
  name === ""
    ? []
    : operations.map((operation) => ({ resource_type: type, resource_name: name, pattern_type: pattern, operation }));

const ofOwner = (group: string, pattern: Pattern): Grant[] =>
  on("GROUP", group, pattern, "READ", "DELETE", "ALTER_CONFIGS");

/** The prefix of the groups webhook:TOPIC:NAME. */
function webhookGroups(topic: string, pattern: Pattern): string {
  if (pattern === "PREFIXED") return `webhook:${topic}`;
  return topic === "*" ? "webhook:" : `webhook:${topic}:`;
}

/** Empty until the required names are given. The pattern applies to all names except the application id. */
export function grantsOf(preset: Preset, names: Names, pattern: Pattern): Grant[] {
  if (PRESETS[preset].fields.some(({ key, isOptional }) => isOptional !== true && (names[key] ?? "") === "")) return [];
  const { topic = "", group = "", transaction = "", application = "", output = "" } = names;
  switch (preset) {
    case "producer":
      return [
        ...on("TOPIC", topic, pattern, "WRITE", "CREATE"),
        ...on("TRANSACTIONAL_ID", transaction, pattern, "WRITE"),
      ];
    case "consumer":
      return [...on("TOPIC", topic, pattern, "READ"), ...on("GROUP", group, pattern, "READ")];
    case "queue":
      return [...on("TOPIC", topic, pattern, "READ"), ...ofOwner(group, pattern)];
    case "webhook":
      return [...on("TOPIC", topic, pattern, "READ"), ...ofOwner(webhookGroups(topic, pattern), "PREFIXED")];
    case "streams":
      // Streams derives the names of internal topics and transactions from the application id.
      return [
        ...on("TOPIC", topic, pattern, "READ"),
        ...on("TOPIC", output, pattern, "WRITE"),
        ...on("TOPIC", `${application}-`, "PREFIXED", "READ", "WRITE", "CREATE", "DELETE", "DESCRIBE_CONFIGS"),
        ...on("GROUP", application, "LITERAL", "READ"),
        ...on("TRANSACTIONAL_ID", `${application}-`, "PREFIXED", "WRITE"),
      ];
    case "operator":
      return [
        ...on("CLUSTER", CLUSTER_NAME, "LITERAL", "DESCRIBE", "DESCRIBE_CONFIGS"),
        ...on("TOPIC", "*", "LITERAL", "DESCRIBE", "DESCRIBE_CONFIGS"),
        ...on("GROUP", "*", "LITERAL", "DESCRIBE", "DESCRIBE_CONFIGS"),
        ...on("TRANSACTIONAL_ID", "*", "LITERAL", "DESCRIBE"),
      ];
  }
}
