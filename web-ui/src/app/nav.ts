import type { RegisteredRouter } from "@tanstack/react-router";
import { mayOnCluster, type Operation, type Session } from "../session/session";

type ToPath = Extract<
  keyof RegisteredRouter["routesByPath"],
  | "/"
  | "/topics"
  | "/schemas"
  | "/groups"
  | "/queues"
  | "/transactions"
  | "/connectors"
  | "/inbound"
  | "/webhooks"
  | "/brokers"
  | "/events"
  | "/playground"
  | "/follow"
  | "/sql"
  | "/topology"
  | "/reassign"
  | "/mirror"
  | "/settings"
  | "/security"
>;

/** The modifier key for K on this platform. */
export const MODIFIER = /Mac|iP/.test(navigator.userAgent) ? "⌘" : "Ctrl";

/** The pages that have an entry in the side navigation, the palette, and a `g` shortcut. */
export interface Entry {
  to: ToPath;
  name: string;
  key: string;
  icon: string;
  /** The cluster permission without which the page has nothing to show. */
  needs?: Operation;
  /** Whether the page requires Kafka Connect, which not every cluster has. */
  isOfConnect?: true;
}

export const SECTIONS: { name: string; entries: Entry[] }[] = [
  {
    name: "Observe",
    entries: [
      {
        to: "/",
        name: "Overview",
        key: "o",
        needs: "DESCRIBE",
        icon: "M3 3h7v9H3zM14 3h7v5h-7zM14 12h7v9h-7zM3 16h7v5H3z",
      },
      {
        to: "/topology",
        name: "Topology",
        key: "y",
        needs: "DESCRIBE",
        icon: "M12 3v6M12 9 5 15M12 9l7 6M3 15h4v5H3zM17 15h4v5h-4zM9.5 3h5v4h-5z",
      },
      {
        to: "/events",
        name: "Events",
        key: "e",
        needs: "DESCRIBE",
        icon: "M4 6h3M4 12h8M4 18h5M11 6h9M16 12h4M13 18h7",
      },
    ],
  },
  {
    name: "Data",
    entries: [
      { to: "/topics", name: "Topics", key: "t", icon: "M4 5h16v4H4zM4 11h16v4H4zM4 17h10v3H4z" },
      {
        to: "/schemas",
        name: "Schemas",
        key: "m",
        icon: "M9 4C7 4 6.500 5 6.500 6.500v3C6.500 11 6 12 4.500 12c1.500 0 2 1 2 2.500v3C6.500 19 7 20 9 20M15 4c2 0 2.500 1 2.500 2.500v3c0 1.500.500 2.500 2 2.500-1.500 0-2 1-2 2.500v3c0 1.500-.500 2.500-2.500 2.500M12 9v.010M12 14.500v.010",
      },
      { to: "/sql", name: "SQL", key: "q", icon: "M4 5h16v14H4zM7.500 9.500l3 2.500-3 2.500M12.500 15h4" },
      {
        to: "/groups",
        name: "Groups",
        key: "g",
        icon: "M8 11a3.2 3.2 0 1 0 0-6.4A3.2 3.2 0 0 0 8 11ZM2.5 19c.6-3.2 2.7-4.8 5.5-4.8s4.900 1.600 5.500 4.800M16 5.500a2.800 2.800 0 0 1 0 5.400M17 14.500c2.400.500 3.900 2 4.400 4.500",
      },
      {
        to: "/queues",
        name: "Queues",
        key: "j",
        icon: "M4 7v10M8 7v10M12 7v10M15.500 12H21M18.500 9.500 21 12l-2.500 2.500",
      },
      {
        to: "/transactions",
        name: "Transactions",
        key: "x",
        icon: "M5 4h14v6H5zM5 14h14v6H5zM12 10v4M8 7h.010M8 17h.010",
      },
      {
        to: "/connectors",
        name: "Connectors",
        key: "c",
        needs: "DESCRIBE",
        isOfConnect: true,
        icon: "M9 3v5M15 3v5M6 8h12v3a6 6 0 0 1-12 0ZM12 17v4",
      },
      { to: "/inbound", name: "Inbound", key: "n", icon: "M3 12h11M10 8l4 4-4 4M14 4h6v16h-6" },
      { to: "/webhooks", name: "Webhooks", key: "h", icon: "M10 12h11M17 8l4 4-4 4M10 4H4v16h6" },
      { to: "/playground", name: "Playground", key: "p", icon: "M6 4v16l13-8Z" },
      {
        to: "/follow",
        name: "Trace a record",
        key: "f",
        icon: "M4 6h5M4 12h10M4 18h7M12.500 6h.010M17.500 12h.010M14.500 18h.010",
      },
    ],
  },
  {
    name: "Operate",
    entries: [
      {
        to: "/brokers",
        name: "Brokers",
        key: "b",
        needs: "DESCRIBE",
        icon: "M4 4h16v6H4zM4 14h16v6H4zM8 7h.010M8 17h.010M12 7h5M12 17h5",
      },
      { to: "/reassign", name: "Reassign", key: "r", needs: "ALTER", icon: "M4 8h13l-4-4M20 16H7l4 4" },
      { to: "/mirror", name: "Mirror", key: "i", needs: "DESCRIBE", icon: "M12 3v18M9 7 3 17h6ZM15 7l6 10h-6Z" },
      {
        to: "/settings",
        name: "Settings",
        key: "s",
        needs: "DESCRIBE_CONFIGS",
        icon: "M4 7h8M18 7h2M15 4.500v5M4 17h2M12 17h8M9 14.500v5",
      },
      {
        to: "/security",
        name: "Security",
        key: "u",
        needs: "DESCRIBE",
        icon: "M12 3 5 6v5c0 4.500 3 8 7 10 4-2 7-5.500 7-10V6ZM9 12l2.200 2.200L15 10",
      },
    ],
  },
];

export const ENTRIES = SECTIONS.flatMap((section) => section.entries);

/** Whether the page is available to this user on this cluster. */
export const isOffered = ({ needs, isOfConnect }: Entry, session: Session): boolean =>
  (needs === undefined || mayOnCluster(session, needs)) && (isOfConnect !== true || session.hasConnect);
