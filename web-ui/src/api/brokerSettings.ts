import { type Setting, within } from "./admin";
import type { Change } from "./change";
import { getJson } from "./http";

/** A setting as reported by a broker. It has no type if the gateway's release does not know it. */
export interface BrokerSetting extends Omit<Setting, "value"> {
  broker_id: number;
  /** Null for a sensitive setting. */
  value: string | null;
  is_read_only: boolean;
  is_sensitive: boolean;
  type: string | null;
  documentation: string | null;
  has_effect: boolean | null;
}

/** The settings of one broker, or of all live brokers. */
export const brokerSettings = async (clusterId: string, broker: string | undefined): Promise<BrokerSetting[]> =>
  (await getJson<{ data: BrokerSetting[] }>(within(clusterId, "brokers", broker ?? "-", "configs"))).data;

/**
 * @param broker undefined for all brokers; a null value removes the override
 */
export const changeBrokerSetting = (
  clusterId: string,
  broker: string | undefined,
  name: string,
  value: string | null,
): Change => ({
  method: "POST",
  path:
    broker === undefined
      ? within(clusterId, "broker-configs:alter")
      : within(clusterId, "brokers", broker, "configs:alter"),
  body: { data: [value === null ? { name, operation: "DELETE" } : { name, value, operation: "SET" }] },
  isPlanned: true,
});
