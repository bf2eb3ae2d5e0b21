import type { InboundResult } from "../../api/inbound";
import type { Signal } from "../../design/Status";

export const SENDERS = [
  { value: "github", name: "GitHub" },
  { value: "stripe", name: "Stripe" },
  { value: "shopify", name: "Shopify" },
  { value: "slack", name: "Slack" },
  { value: "standard", name: "Standard Webhooks" },
  { value: "svix", name: "Svix" },
  { value: "hmac", name: "Custom HMAC" },
  { value: "url", name: "Unsigned, with a secret URL" },
];

export const senderName = (sender: string): string => SENDERS.find((each) => each.value === sender)?.name ?? sender;

/** Whether the secret is copied from the sender, rather than to it. */
export const issuesSecret = (sender: string): boolean => !["github", "hmac", "url"].includes(sender);

export const resultSignal = ({ status, reason }: Pick<InboundResult, "status" | "reason">): Signal =>
  status !== 200 ? "bad" : reason === null ? "ok" : "warn";
