/** The sources of a value, by their names in the API. */
export const SOURCES: Record<string, string> = {
  DYNAMIC_TOPIC_CONFIG: "this topic",
  DYNAMIC_BROKER_CONFIG: "broker (dynamic)",
  DYNAMIC_DEFAULT_BROKER_CONFIG: "all brokers",
  STATIC_BROKER_CONFIG: "broker (static)",
  DEFAULT_CONFIG: "default",
};
