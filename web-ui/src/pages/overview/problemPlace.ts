import { linkOptions } from "@tanstack/react-router";
import type { HealthProblem } from "../../api/types";

/** The page that shows a problem and offers its remedy. */
export function placeOf({ page, name }: Pick<HealthProblem, "page" | "name">) {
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
      return about.startsWith("webhook:")
        ? { label: "Webhooks", link: linkOptions({ to: "/webhooks" }) }
        : { label: "Queues", link: linkOptions({ to: "/queues" }) };
    case "groups":
      return { label: "All groups", link: linkOptions({ to: "/groups", search: { sort: "seconds", order: "desc" } }) };
    case "inbound":
      return { label: "Inbound endpoints", link: linkOptions({ to: "/inbound" }) };
    case "mirror":
      return { label: "Mirror", link: linkOptions({ to: "/mirror" }) };
    case "security":
      return { label: "Security", link: linkOptions({ to: "/security" }) };
    case "connectors":
      return { label: "Connectors", link: linkOptions({ to: "/connectors" }) };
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
