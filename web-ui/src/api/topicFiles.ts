// Topic definitions, as files that can be exported and imported (docs/reference/admin-api.md).
import { within } from "./admin";
import type { Change } from "./change";
import { getJson } from "./http";
import type { Planned } from "./plan";

export interface TopicDefinition {
  name: string;
  partitions: number;
  replicas: number;
  /** The topic's overrides. */
  settings: Record<string, string>;
}

export interface TopicImport extends Planned {
  dry_run: boolean;
  created_count: number;
  changed_count: number;
  unchanged_count: number;
  data: ImportedTopic[];
}

export interface ImportedTopic {
  topic_name: string;
  is_new: boolean;
  /** Retention or compaction keeps less than before. */
  may_delete_records: boolean;
  warning?: string;
  changes: Difference[];
}

/** Null means the cluster default. */
export interface Difference {
  name: string;
  before: string | null;
  after: string | null;
}

export const definitionsPath = (clusterId: string): string => within(clusterId, "topic-definitions");

export const definitionOf = (clusterId: string, topic: string): Promise<TopicDefinition> =>
  getJson(within(clusterId, "topic-definitions", topic));

export const importTopics = (clusterId: string, file: File): Change => ({
  method: "PUT",
  path: definitionsPath(clusterId),
  body: file,
  isPlanned: true,
});
