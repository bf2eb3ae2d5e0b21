import { createRootRoute, createRoute, createRouter, lazyRouteComponent, redirect } from "@tanstack/react-router";
import { prefix } from "../api/gateway";
import type { Format } from "../decode/formats";
import { EVENT_KINDS, type EventKind, type Range, RANGES } from "../api/types";
import { Start } from "../pages/overview/Start";
import { Gate } from "../session/Gate";
import { NotFound } from "./NotFound";
import { PageFailed } from "./PageFailed";

// Every page's state is in its URL, which is validated once, here. A page can therefore rely on its search parameters,
// and a link that does not match them does not compile.

const text = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? value : typeof value === "number" ? String(value) : undefined;
const oneOf = <T extends string>(value: unknown, allowed: readonly T[]): T | undefined =>
  allowed.find((each) => each === value);
const flag = (value: unknown): true | undefined => (value === true || value === "true" ? true : undefined);
const number = (value: unknown): number | undefined => {
  const parsed = Number(value);
  return value !== undefined && value !== "" && Number.isFinite(parsed) ? parsed : undefined;
};

/** Omits unset parameters, so that URLs stay short. */
function chosen<T extends object>(search: T): { [Name in keyof T]?: Exclude<T[Name], undefined> } {
  return Object.fromEntries(Object.entries(search).filter(([, value]) => value !== undefined)) as never;
}

const ORDERS = ["asc", "desc"] as const;
export const TOPIC_SORTS = ["name", "partitions", "replicas", "size", "records", "bytes", "lag"] as const;
export const GROUP_SORTS = ["name", "lag", "seconds", "members"] as const;

const root = createRootRoute({ component: Gate, notFoundComponent: NotFound });

const overview = createRoute({
  getParentRoute: () => root,
  path: "/",
  component: Start,
  validateSearch: (search: Record<string, unknown>) => chosen({ range: oneOf<Range>(search.range, RANGES) }),
});

const topics = createRoute({
  getParentRoute: () => root,
  path: "/topics",
  validateSearch: (search: Record<string, unknown>) =>
    chosen({
      q: text(search.q),
      sort: oneOf(search.sort, TOPIC_SORTS),
      order: oneOf(search.order, ORDERS),
      internal: flag(search.internal),
    }),
  component: lazyRouteComponent(() => import("../pages/topics/Topics"), "Topics"),
});

const topic = createRoute({
  getParentRoute: () => root,
  path: "/topics/$topic",
  component: lazyRouteComponent(() => import("../pages/topic/TopicPage"), "TopicPage"),
});

const topicStart = createRoute({
  getParentRoute: () => topic,
  path: "/",
  beforeLoad: ({ params }) => {
    throw redirect({ to: "/topics/$topic/records", params, replace: true });
  },
});

const topicPartitions = createRoute({
  getParentRoute: () => topic,
  path: "/partitions",
  component: lazyRouteComponent(() => import("../pages/topic/Partitions"), "Partitions"),
});

/** The records page validates its own parameters, so that the initial page load does not include its parser. */
const texts = <Name extends string>(search: Record<string, unknown>, ...names: Name[]) =>
  Object.fromEntries(names.map((name) => [name, text(search[name])])) as Record<Name, string | undefined>;
const aboutTopic = (search: Record<string, unknown>) => chosen(texts(search, "topic"));
const formats = (search: Record<string, unknown>) =>
  texts(search, "as", "keyAs") as { as: Format | undefined; keyAs: Format | undefined };

const topicRecords = createRoute({
  getParentRoute: () => topic,
  path: "/records",
  validateSearch: (search: Record<string, unknown>) =>
    chosen({
      ...formats(search),
      ...texts(search, "from", "to", "filter", "columns", "record", "span"),
      partition: number(search.partition),
      live: flag(search.live),
    }),
  component: lazyRouteComponent(() => import("../pages/topic/Records"), "Records"),
});

const topicRecord = createRoute({
  getParentRoute: () => topic,
  path: "/records/$partition/$offset",
  validateSearch: (search: Record<string, unknown>) => chosen(formats(search)),
  component: lazyRouteComponent(() => import("../pages/topic/Records"), "RecordPage"),
});

const topicGroups = createRoute({
  getParentRoute: () => topic,
  path: "/groups",
  component: lazyRouteComponent(() => import("../pages/topic/TopicGroups"), "TopicGroups"),
});

const topicScheduled = createRoute({
  getParentRoute: () => topic,
  path: "/scheduled",
  component: lazyRouteComponent(() => import("../pages/topic/Scheduled"), "Scheduled"),
});

const topicKeys = createRoute({
  getParentRoute: () => topic,
  path: "/keys",
  validateSearch: (search: Record<string, unknown>) => chosen({ sample: number(search.sample) }),
  component: lazyRouteComponent(() => import("../pages/topic/Keys"), "Keys"),
});

const topicTable = createRoute({
  getParentRoute: () => topic,
  path: "/table",
  validateSearch: (search: Record<string, unknown>) => chosen({ q: text(search.q) }),
  component: lazyRouteComponent(() => import("../pages/topic/LatestRecords"), "LatestRecords"),
});

const topicSchemas = createRoute({
  getParentRoute: () => topic,
  path: "/schema",
  component: lazyRouteComponent(() => import("../pages/topic/TopicSchemas"), "TopicSchemas"),
});

const topicConfig = createRoute({
  getParentRoute: () => topic,
  path: "/config",
  component: lazyRouteComponent(() => import("../pages/topic/Config"), "Config"),
});

const groups = createRoute({
  getParentRoute: () => root,
  path: "/groups",
  validateSearch: (search: Record<string, unknown>) =>
    chosen({ q: text(search.q), sort: oneOf(search.sort, GROUP_SORTS), order: oneOf(search.order, ORDERS) }),
  component: lazyRouteComponent(() => import("../pages/groups/Groups"), "Groups"),
});

/** Browsers resolve . and .. in a URL even if encoded, and the router trims trailing white space. A tilde protects such names. */
const escapedName = (name: string) => (/^~*\.{1,2}$/.test(name) ? `~${name}` : /\s~*$/.test(name) ? `${name}~` : name);
const unescapedName = (word: string) =>
  /^~+\.{1,2}$/.test(word) ? word.slice(1) : /\s~+$/.test(word) ? word.slice(0, -1) : word;

const groupInAddress = {
  parse: (params: { group: string }) => ({ group: unescapedName(params.group) }),
  stringify: (params: { group: string }) => ({ group: escapedName(params.group) }),
};

const subjectInAddress = {
  parse: (params: { subject: string }) => ({ subject: unescapedName(params.subject) }),
  stringify: (params: { subject: string }) => ({ subject: escapedName(params.subject) }),
};

const group = createRoute({
  getParentRoute: () => root,
  path: "/groups/$group",
  params: groupInAddress,
  validateSearch: (search: Record<string, unknown>) => chosen({ range: oneOf<Range>(search.range, RANGES) }),
  component: lazyRouteComponent(() => import("../pages/groups/GroupPage"), "GroupPage"),
});

const queues = createRoute({
  getParentRoute: () => root,
  path: "/queues",
  validateSearch: (search: Record<string, unknown>) => chosen(texts(search, "topic", "group")),
  component: lazyRouteComponent(() => import("../pages/queues/Queues"), "Queues"),
});

const schemas = createRoute({
  getParentRoute: () => root,
  path: "/schemas",
  validateSearch: (search: Record<string, unknown>) => chosen({ q: text(search.q), deleted: flag(search.deleted) }),
  component: lazyRouteComponent(() => import("../pages/schemas/Schemas"), "Schemas"),
});

const subject = createRoute({
  getParentRoute: () => root,
  path: "/schemas/$subject",
  params: subjectInAddress,
  validateSearch: (search: Record<string, unknown>) =>
    chosen({
      version: number(search.version),
      against: number(search.against),
      edit: flag(search.edit),
      infer: flag(search.infer),
    }),
  component: lazyRouteComponent(() => import("../pages/schemas/SubjectPage"), "SubjectPage"),
});

const transactions = createRoute({
  getParentRoute: () => root,
  path: "/transactions",
  component: lazyRouteComponent(() => import("../pages/transactions/Transactions"), "Transactions"),
});

const mirror = createRoute({
  getParentRoute: () => root,
  path: "/mirror",
  validateSearch: (search: Record<string, unknown>) => chosen({ q: text(search.q) }),
  component: lazyRouteComponent(() => import("../pages/mirror/Mirror"), "Mirror"),
});

const connectors = createRoute({
  getParentRoute: () => root,
  path: "/connectors",
  validateSearch: (search: Record<string, unknown>) =>
    chosen({ cluster: number(search.cluster), connector: text(search.connector) }),
  component: lazyRouteComponent(() => import("../pages/connectors/Connectors"), "Connectors"),
});

const brokers = createRoute({
  getParentRoute: () => root,
  path: "/brokers",
  component: lazyRouteComponent(() => import("../pages/brokers/Brokers"), "Brokers"),
});

const broker = createRoute({
  getParentRoute: () => root,
  path: "/brokers/$broker",
  validateSearch: (search: Record<string, unknown>) => chosen({ range: oneOf<Range>(search.range, RANGES) }),
  component: lazyRouteComponent(() => import("../pages/brokers/BrokerPage"), "BrokerPage"),
});

const brokerSettings = createRoute({
  getParentRoute: () => root,
  path: "/settings",
  validateSearch: (search: Record<string, unknown>) =>
    chosen({ ...texts(search, "broker", "q"), show: oneOf(search.show, ["set", "all"] as const) }),
  component: lazyRouteComponent(() => import("../pages/settings/BrokerSettings"), "BrokerSettings"),
});

const events = createRoute({
  getParentRoute: () => root,
  path: "/events",
  validateSearch: (search: Record<string, unknown>) =>
    chosen({
      q: text(search.q),
      kind: oneOf<EventKind>(search.kind, EVENT_KINDS),
      from: number(search.from),
      to: number(search.to),
      event: text(search.event),
    }),
  component: lazyRouteComponent(() => import("../pages/events/Events"), "Events"),
});

const playground = createRoute({
  getParentRoute: () => root,
  path: "/playground",
  validateSearch: aboutTopic,
  component: lazyRouteComponent(() => import("../pages/playground/Playground"), "Playground"),
});

const follow = createRoute({
  getParentRoute: () => root,
  path: "/follow",
  validateSearch: aboutTopic,
  component: lazyRouteComponent(() => import("../pages/follow/Follow"), "Follow"),
});

const security = createRoute({
  getParentRoute: () => root,
  path: "/security",
  validateSearch: (search: Record<string, unknown>) =>
    chosen({ user: text(search.user), group: text(search.group), q: text(search.q) }),
  component: lazyRouteComponent(() => import("../pages/security/Security"), "Security"),
});

const account = createRoute({
  getParentRoute: () => root,
  path: "/account",
  component: lazyRouteComponent(() => import("../pages/security/Account"), "Account"),
});

const inbound = createRoute({
  getParentRoute: () => root,
  path: "/inbound",
  validateSearch: (search: Record<string, unknown>) => chosen(texts(search, "topic", "name")),
  component: lazyRouteComponent(() => import("../pages/inbound/Inbound"), "Inbound"),
});

const webhooks = createRoute({
  getParentRoute: () => root,
  path: "/webhooks",
  validateSearch: (search: Record<string, unknown>) => chosen(texts(search, "topic", "name", "key")),
  component: lazyRouteComponent(() => import("../pages/webhooks/Webhooks"), "Webhooks"),
});

const sql = createRoute({
  getParentRoute: () => root,
  path: "/sql",
  validateSearch: (search: Record<string, unknown>) => chosen({ ...texts(search, "sql"), max: number(search.max) }),
  component: lazyRouteComponent(() => import("../pages/sql/Sql"), "Sql"),
});

const topology = createRoute({
  getParentRoute: () => root,
  path: "/topology",
  component: lazyRouteComponent(() => import("../pages/topology/Topology"), "Topology"),
});

const reassign = createRoute({
  getParentRoute: () => root,
  path: "/reassign",
  validateSearch: aboutTopic,
  component: lazyRouteComponent(() => import("../pages/reassign/Reassign"), "Reassign"),
});

/** Writes plain query parameters, such as `?from=-50&live=true`, instead of the JSON of the router. */
export function stringifySearch(search: Record<string, unknown>): string {
  const entries = Object.entries(search).filter(([, value]) => value !== undefined && value !== null);
  const words = new URLSearchParams(entries.map(([name, value]) => [name, String(value)])).toString();
  return words === "" ? "" : `?${words}`;
}

export function parseSearch(text: string): Record<string, string> {
  return Object.fromEntries(new URLSearchParams(text));
}

export const router = createRouter({
  defaultErrorComponent: PageFailed,
  basepath: `${prefix}/ui`,
  parseSearch,
  stringifySearch,
  routeTree: root.addChildren([
    overview,
    topics,
    topic.addChildren([
      topicStart,
      topicPartitions,
      topicRecords,
      topicRecord,
      topicGroups,
      topicScheduled,
      topicKeys,
      topicTable,
      topicSchemas,
      topicConfig,
    ]),
    groups,
    group,
    queues,
    schemas,
    subject,
    transactions,
    mirror,
    connectors,
    inbound,
    webhooks,
    brokers,
    broker,
    brokerSettings,
    events,
    playground,
    follow,
    sql,
    topology,
    reassign,
    security,
    account,
  ]),
  // A page keeps no state, such as an open dialog, from one resource to the next.
  defaultRemountDeps: ({ params }) => params,
  defaultPreload: "intent",
  scrollRestoration: true,
});

declare module "@tanstack/react-router" {
  interface Register {
    router: typeof router;
  }
}
