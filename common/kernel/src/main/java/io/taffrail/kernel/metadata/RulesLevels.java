package io.taffrail.kernel.metadata;

/**
 * The inclusive range of rules levels that a node supports. The cluster is at one level, and a node
 * that does not support it must not join (KIP-584).
 *
 * @param min the lowest supported level
 * @param max the highest supported level
 */
public record RulesLevels(short min, short max) {

    /** The name of the feature that holds the level. */
    public static final String FEATURE = "taffrail.rules";

    /** The levels at which this build serves. A controller also replays all lower ones. */
    public static final RulesLevels SUPPORTED = new RulesLevels((short) 11, (short) 12);

    /** From this level on, the defaults keep unfinished work, positions and three replicas. */
    public static final short SAFE_DEFAULTS = 12;

    /** From this level on, an idempotency key for one partition needs no transaction. */
    public static final short CLAIMED_KEYS = 12;

    /** From this level on, gateways query brokers for changed topics and for queue problems. */
    public static final short CHANGE_POLLS = 12;

    /**
     * From this level on, queues have filters, rate limits and backlogs of keys, and webhooks have
     * headers and targets.
     */
    public static final short TARGETS = 12;

    /** From this level on, keys can be erased. */
    public static final short ERASURES = 12;

    // The levels below read stored data: a controller decides each logged command again, by the
    // rules of the level that its log had. Brokers and gateways must not use them.

    /** The level from which gateways coordinate groups. */
    public static final short COORDINATED_GROUPS = 3;

    /** The level from which every node can take part in transactions. */
    public static final short TRANSACTIONS = 5;

    /**
     * The level from which brokers report incomplete replicas, the metadata remembers deleted
     * topics, and producer ids follow the clock.
     */
    public static final short REPLICA_REPORTS = 6;

    /** The level from which {@link StateTopics} need no override to forbid unclean elections. */
    public static final short CLEAN_STATE_ELECTIONS = 6;

    /** From this level on, keys record their origin, and users have groups and an audit trail. */
    public static final short ACCOUNTS = 6;

    /**
     * From this level on, nodes join with one command, and brokers are rebalanced and
     * decommissioned.
     */
    public static final short RESIZING = 6;

    /** From this level on, there are share groups and webhooks. */
    public static final short QUEUES = 6;

    /** From this level on, any follower can depose a leader that lacks its committed records. */
    public static final short COMPARED_REPLICAS = 7;

    /** From this level on, a group records who configured its dead letters. */
    public static final short DEAD_LETTER_CREATORS = 7;

    /** From this level on, the brokers' static settings for data have one value in the cluster. */
    public static final short CLUSTER_SETTINGS = 7;

    /** From this level on, the controller's minimum ISR ignores replicas that are being added. */
    public static final short MINIMUM_WITHOUT_ADDED = 7;

    /** From this level on, backups can be restored, and the time of the last one is recorded. */
    public static final short BACKUPS = 7;

    /** From this level on, the topic settings that Kafka 4.4 added can be stored. */
    public static final short KAFKA_4_4_SETTINGS = 8;

    /** From this level on, topics can be mirrored from another cluster. */
    public static final short MIRRORS = 8;

    /** From this level on, topics can keep their records in object storage. */
    public static final short TIERED_STORAGE = 8;

    /**
     * From this level on, the metadata records each broker's store and the topics that were
     * compacted, transfers have rate limits, and brokers estimate the times of uploaded records.
     */
    public static final short TIER_RULES = 9;

    /** From this level on, topics can have inbound endpoints. */
    public static final short INBOUND = 9;

    /** From this level on, brokers and controllers enforce a topic's deletion protection. */
    public static final short DELETION_PROTECTION = 9;

    /**
     * From this level on, only a promotion ends a mirror, which also copies credentials, queues and
     * idempotency keys, and reports each.
     */
    public static final short STANDBYS = 9;

    /** From this level on, records can be scheduled for later delivery. */
    public static final short SCHEDULES = 9;

    /** From this level on, brokers declare a file system that ignores letter case. */
    public static final short LETTER_CASE = 10;

    /** From this level on, a cluster can be passive, and gateways declare their alerts topic. */
    public static final short PASSIVE_MODE = 10;

    /**
     * From this level on, inbound endpoints know more senders, gateways share their notices, and a
     * webhook can skip a record or have a chosen limit of 10 attempts.
     */
    public static final short DELIVERY_NOTICES = 10;

    /** From this level on, a topic can keep the records that named groups have not finished. */
    public static final short UNREAD_RECORDS = 11;

    /** From this level on, the metadata has the groups that do not fit into a cookie or token. */
    public static final short GROUP_LISTS = 11;

    /** From this level on, there are streams groups. */
    public static final short STREAMS_GROUPS = 11;

    /** From this level on, an election prefers an empty log to those that end before its start. */
    public static final short RANKED_EMPTY_LOGS = 11;

    /** Why a node cannot serve metadata below the supported levels, and the remedy. */
    public static String describeTooLow(MetadataImage image) {
        return "the cluster is at %s level %d, but this release requires level %d: stop all nodes, and then start each with this release. To upgrade node by node, run 0.5.0 on every node, including this one, and run `taffrail cluster finalize-upgrade` first (docs/guides/upgrade.md)"
                .formatted(FEATURE, image.rulesLevel(), SUPPORTED.min);
    }

    public boolean includes(short level) {
        return level >= min && level <= max;
    }

    @Override
    public String toString() {
        return min + ".." + max;
    }
}
