/** The topic settings that administrators change most, in the order in which the page lists them. */
export const COMMON_SETTINGS: ReadonlyMap<string, string> = new Map([
  ["retention.ms", "How long records are kept; -1 is forever"],
  ["retention.bytes", "Size limit of each partition; -1 is none"],
  ["cleanup.policy", "delete old records, or compact them by key"],
  ["min.insync.replicas", "In-sync replicas that acks=all requires"],
  ["max.message.bytes", "The largest record batch that is accepted"],
  ["compression.type", "Stored compression; producer keeps it as sent"],
]);

const DESCRIPTIONS: ReadonlyMap<string, string> = new Map([
  ...COMMON_SETTINGS,
  ["retention.groups", "Groups whose unfinished records are kept longer"],
  ["retention.max.ms", "How long unfinished records are kept; -1 is forever"],
  ["remote.storage.enable", "Whether records are uploaded to object storage"],
  ["local.retention.ms", "How long uploaded records stay on the disks"],
  ["local.retention.bytes", "Size of each partition that stays on the disks"],
  ["remote.copy.lag.ms", "Age at which a closed segment is uploaded"],
  ["remote.copy.lag.bytes", "Bytes of newer records after which a closed segment is uploaded"],
  ["remote.log.copy.disable", "Stops uploads; uploaded records stay readable"],
  ["remote.log.delete.on.disable", "Lets disabling tiering delete uploaded records"],
]);

export const descriptionOf = (name: string): string | undefined => DESCRIPTIONS.get(name);

/** Whether the topic takes the setting from its source while it is mirrored, so that the gateway rejects a change. */
export const followsSource = (name: string): boolean =>
  !/^(remote|local)\.|^min\.insync\.replicas$|\.throttled\.replicas$/.test(name);

const ORDER = [...COMMON_SETTINGS.keys()];

/** Lower for more common settings, and the same for all others. */
export const rankOf = (name: string): number => (COMMON_SETTINGS.has(name) ? ORDER.indexOf(name) : ORDER.length);
