import type { InboundResult } from "../../api/inbound";
import type { Signal } from "../../design/Status";

export const SENDERS = [
  { value: "github", name: "GitHub" },
  { value: "stripe", name: "Stripe" },
  { value: "shopify", name: "Shopify" },
  { value: "slack", name: "Slack" },
  { value: "gitlab", name: "GitLab" },
  { value: "twilio", name: "Twilio" },
  { value: "sendgrid", name: "SendGrid" },
  { value: "mailgun", name: "Mailgun" },
  { value: "paddle", name: "Paddle" },
  { value: "linear", name: "Linear" },
  { value: "sentry", name: "Sentry" },
  { value: "hubspot", name: "HubSpot" },
  { value: "meta", name: "Meta" },
  { value: "zoom", name: "Zoom" },
  { value: "discord", name: "Discord" },
  { value: "microsoft-graph", name: "Microsoft Graph" },
  { value: "event-grid", name: "Azure Event Grid" },
  { value: "standard", name: "Standard Webhooks" },
  { value: "svix", name: "Svix" },
  { value: "hmac", name: "Custom HMAC" },
  { value: "url", name: "Unsigned, with a secret URL" },
];

export const senderName = (sender: string): string => SENDERS.find((each) => each.value === sender)?.name ?? sender;

export const hasSecretUrl = (sender: string): boolean => ["microsoft-graph", "event-grid", "url"].includes(sender);

/** Whether the secret is copied from the sender, rather than to it. */
export const issuesSecret = (sender: string): boolean =>
  !["github", "gitlab", "hmac"].includes(sender) && !hasSecretUrl(sender);

export const resultSignal = ({ status, reason }: Pick<InboundResult, "status" | "reason">): Signal =>
  status >= 300 ? "bad" : reason === null ? "ok" : "warn";
