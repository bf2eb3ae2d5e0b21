// The sections of the manual that explain the dashboard's pages and problems. The first match applies.
import { prefix } from "../api/gateway";

type Sections = [pattern: RegExp, section: string][];

export const BY_PATH: Sections = [
  [/^\/topics\/[^/]+\/records/, "guides/dashboard.html#read-and-copy-records"],
  [/^\/topics\/[^/]+\/scheduled/, "guides/delayed-delivery.html"],
  [/^\/topics\/[^/]+\/table/, "guides/tables.html"],
  [/^(\/topics\/[^/]+)?\/schema/, "guides/schemas.html"],
  [/^(\/topics\/[^/]+)?\/groups/, "guides/consumer-groups.html"],
  [/^\/topics/, "guides/topics.html"],
  [/^\/sql/, "guides/sql.html"],
  [/^\/queues/, "guides/queues.html"],
  [/^\/transactions/, "guides/operations.html#open-transactions"],
  [/^\/connectors/, "guides/kafka-connect.html"],
  [/^\/inbound/, "guides/receive-webhooks.html"],
  [/^\/webhooks/, "guides/webhooks.html"],
  [/^\/playground/, "guides/produce-http.html"],
  [/^\/follow/, "concepts.html#what-an-acknowledgement-guarantees"],
  [/^\/(brokers|topology)/, "guides/cluster.html"],
  [/^\/reassign/, "guides/cluster.html#add-a-node-and-rebalance"],
  [/^\/events/, "guides/operations.html#view-the-audit-trail"],
  [/^\/mirror/, "guides/standby.html"],
  [/^\/settings/, "reference/settings.html"],
  [/^\/security/, "guides/authorization.html"],
  [/^\/account/, "guides/authentication.html"],
  [/^/, "guides/dashboard.html"],
];

export const BY_PROBLEM: Sections = [
  [/^(nothing_works|broker_down)/, "guides/troubleshooting.html#a-node-does-not-start"],
  [/^broker_/, "guides/troubleshooting.html#a-node-is-not-ready"],
  [/^partitions_offline/, "guides/recovery.html#offline-partition"],
  [/^(writes_refused|replicas_behind|disk_failed)/, "guides/recovery.html"],
  [/^disk_almost_full/, "guides/recovery.html#full-disk"],
  [/^(unread_|late_write)/, "guides/unread-records.html"],
  [/^stray_logs/, "guides/recovery.html#stray-logs"],
  [/^(no_controller|controller_)/, "guides/recover-controllers.html"],
  [/^(object_|store_|tiering_)/, "guides/recover-tiered-storage.html"],
  [/^cluster_passive/, "reference/mirrors.html#passive-clusters"],
  [/^transaction_/, "guides/operations.html#open-transactions"],
  [/^not_compacted/, "concepts.html#retention"],
  [/^rule_/, "guides/authorization.html#rules"],
  [/^settings_/, "reference/settings.html#cluster-wide-settings"],
  [/^(restore_|retention_)/, "guides/restore.html"],
  [/^mirror_/, "guides/recover-mirror.html"],
  [/^backup_/, "guides/backup.html#monitor-backups"],
  [/^certificate_/, "guides/certificates.html#monitor-certificate-expiry"],
  [/^connect/, "guides/kafka-connect.html"],
  [/^inbound_/, "guides/receive-webhooks.html#find-out-why-a-delivery-failed"],
  [/^webhook_/, "guides/webhooks.html#handle-failures"],
  [/^dead_letters_/, "guides/queues.html#handle-dead-letters"],
  [/^upload_/, "guides/uploads.html#read-results-while-sending"],
  [/^lines_/, "guides/uploads.html"],
  [/^schedule_/, "guides/delayed-delivery.html#monitor"],
  [/^queue_/, "guides/queues.html#manage-queues"],
  [/^group_stuck/, "guides/dashboard.html#daily-jobs"],
  [/^group_/, "guides/consumer-groups.html#check-the-lag"],
  [/^/, "reference/alerts.html"],
];

export const manualLink = (sections: Sections, subject: string): string =>
  `${prefix}/ui/manual/${sections.find(([pattern]) => pattern.test(subject))![1]}`;
