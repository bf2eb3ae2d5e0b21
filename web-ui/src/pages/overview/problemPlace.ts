import { linkOptions } from "@tanstack/react-router";
import type { HealthProblem } from "../../api/types";

/** The page that shows a problem and offers its remedy. */
export function placeOf({ page, name, topic, type }: HealthProblem) {
  const about = name ?? "";
  switch (page) {
    case "broker":
      return { label: `Broker ${about}`, link: linkOptions({ to: "/brokers/$broker", params: { broker: about } }) };
    case "group":
      return { label: `Group ${about}`, link: linkOptions({ to: "/groups/$group", params: { group: about } }) };
    case "topic":
      return {
        label: `Topic ${about}`,
        link: linkOptions({ to: "/topics/$topic/partitions", params: { topic: about } }),
      };
    case "scheduled":
      return {
        label: "Pending records",
        link: linkOptions({ to: "/topics/$topic/scheduled", params: { topic: about } }),
      };
    case "queues":
      return placeOfQueue(topic ?? "", about);
    case "groups":
      return { label: "All groups", link: linkOptions({ to: "/groups", search: { sort: "seconds", order: "desc" } }) };
    case "inbound":
      return { label: "Inbound endpoints", link: linkOptions({ to: "/inbound" }) };
    case "mirror":
      return { label: "Mirror", link: linkOptions({ to: "/mirror" }) };
    case "security":
      return { label: "Security", link: linkOptions({ to: "/security" }) };
    case "connectors":
      return type === "connect_unreachable"
        ? { label: "Connectors", link: linkOptions({ to: "/connectors" }) }
        : { label: `Connector ${about}`, link: linkOptions({ to: "/connectors", search: { connector: about } }) };
    case "settings":
      return { label: "Settings", link: linkOptions({ to: "/settings" }) };
    case "topics":
      return { label: "All topics", link: linkOptions({ to: "/topics" }) };
    case "brokers":
      return { label: "All brokers", link: linkOptions({ to: "/brokers" }) };
    case "topology":
      return { label: "Topology", link: linkOptions({ to: "/topology" }) };
    case "events":
      return { label: "Events", link: linkOptions({ to: "/events" }) };
  }
}

function placeOfQueue(topic: string, group: string) {
  const name = /^webhook:.*:(.*)$/.exec(group)?.[1];
  return name === undefined
    ? { label: `Queue ${group}`, link: linkOptions({ to: "/queues", search: { topic, group } }) }
    : { label: `Webhook ${name}`, link: linkOptions({ to: "/webhooks", search: { topic, name } }) };
}
