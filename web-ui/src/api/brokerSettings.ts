import { type Setting, within } from "./admin";
import type { Change } from "./change";
import { getJson } from "./http";

/** What a broker says of a setting; one that the gateway's build does not know has no type. */
export interface BrokerSetting extends Omit<Setting, "value"> {
  broker_id: number;
  /** Null for a sensitive one. */
  value: string | null;
  is_read_only: boolean;
  is_sensitive: boolean;
  type: string | null;
  documentation: string | null;
  has_effect: boolean | null;
}

/** Of a broker, or of all that are up. */
export const brokerSettings = async (clusterId: string, broker: string | undefined): Promise<BrokerSetting[]> =>
  (await getJson<{ data: BrokerSetting[] }>(within(clusterId, "brokers", broker ?? "-", "configs"))).data;

/** @param broker undefined for all brokers; a null value goes back to what holds without this one */
export const changeBrokerSetting = (clusterId: string, broker: string | undefined, name: string, value: string | null): Change => ({
  method: "POST",
  path: broker === undefined ? within(clusterId, "broker-configs:alter") : within(clusterId, "brokers", broker, "configs:alter"),
  body: { data: [value === null ? { name, operation: "DELETE" } : { name, value, operation: "SET" }] },
  isPlanned: true,
});
