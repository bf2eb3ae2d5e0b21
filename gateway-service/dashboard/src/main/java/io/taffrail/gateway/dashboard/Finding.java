package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.dashboard.ClusterViews.Problem;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A problem and its severity.
 *
 * @param key stable for as long as the problem lasts
 * @param brief its phrase in the cluster's health summary; empty if the summary counts such
 *     problems itself
 */
record Finding(Impact impact, String key, String brief, Problem problem) {

    /** The impact of a problem on users, the most severe first. */
    enum Impact {
        NOTHING_WORKS("bad"),
        PARTITIONS_OFFLINE("bad"),
        WRITES_REFUSED("bad"),
        DISK_FAILED("bad"),
        NO_CONTROLLER("bad"),
        OBJECT_UNREADABLE("bad"),
        CLUSTER_PASSIVE("warn"),
        BROKER_DOWN("warn"),
        BROKER_SILENT("warn"),
        DISK_ALMOST_FULL("warn"),
        CONTROLLER_DOWN("warn"),
        REPLICAS_BEHIND("warn"),
        TRANSACTION_HANGS("warn"),
        STORE_UNAVAILABLE("warn"),
        STORE_SHARED("warn"),
        TIERING_FAILS("warn"),
        NOT_COMPACTED("warn"),
        STRAY_LOGS("warn"),
        SETTINGS_DIFFER("warn"),
        SETTINGS_UNUSABLE("warn"),
        RULE_WITHOUT_EFFECT("warn"),
        RESTORE_UNFINISHED("warn"),
        RETENTION_PAUSED("warn"),
        MIRROR_STOPPED("warn"),
        MIRROR_PROBLEM("warn"),
        MIRROR_LAG("warn"),
        BACKUP_OVERDUE("warn"),
        CERTIFICATE_EXPIRES("warn"),
        CONNECT_UNREACHABLE("warn"),
        CONNECTOR_DEAD_LETTERS("warn"),
        CONNECTOR_FAILED("warn"),
        UNREAD_AT_RISK("warn"),
        UNREAD_LOST("warn"),
        LATE_WRITE("warn"),
        INBOUND_BLOCKED("warn"),
        INBOUND_REJECTED("warn"),
        INBOUND_UNVERIFIED("warn"),
        WEBHOOK_BLOCKED("warn"),
        WEBHOOK_FAILING("warn"),
        UPLOAD_ABANDONED("warn"),
        LINES_REJECTED("warn"),
        SCHEDULE_FULL("warn"),
        SCHEDULE_LATE("warn"),
        SCHEDULE_FAILED("warn"),
        QUEUE_PROBLEM("warn"),
        QUEUE_LAG("warn"),
        DEAD_LETTERS_WAITING("warn"),
        GROUP_REBALANCES("warn"),
        GROUP_STUCK("warn"),
        GROUP_LAG("warn"),
        GROUP_BEHIND("warn"),
        GROUP_WITHOUT_MEMBERS("warn"),
        GROUP_IDLE("note");

        final String level;

        Impact(String level) {
            this.level = level;
        }
    }

    /** The relevant dashboard page, and the name of the resource that it shows. */
    record Page(String kind, @Nullable String name, @Nullable String topic) {

        static Page of(String kind) {
            return new Page(kind, null, null);
        }

        static Page of(String kind, Object name) {
            return new Page(kind, name.toString(), null);
        }
    }

    static Finding of(
            Impact impact,
            String key,
            String brief,
            String what,
            @Nullable Long sinceMs,
            String effect,
            String advice,
            Page page) {
        return new Finding(
                impact,
                key,
                brief,
                new Problem(
                        impact.level,
                        what,
                        sinceMs,
                        effect,
                        advice,
                        page.kind,
                        page.name,
                        page.topic,
                        impact.name().toLowerCase(Locale.ROOT)));
    }

    static Finding of(Alert alert) {
        Impact impact = Impact.valueOf(alert.type().toUpperCase(Locale.ROOT));
        String page =
                switch (impact) {
                    case GROUP_LAG -> "group";
                    case UNREAD_AT_RISK -> LossFindings.pageOf(alert);
                    case UPLOAD_ABANDONED, LINES_REJECTED -> "topic";
                    case QUEUE_PROBLEM,
                            QUEUE_LAG,
                            DEAD_LETTERS_WAITING,
                            WEBHOOK_BLOCKED,
                            WEBHOOK_FAILING ->
                            "queues";
                    case INBOUND_BLOCKED, INBOUND_REJECTED, INBOUND_UNVERIFIED -> "inbound";
                    case CERTIFICATE_EXPIRES -> "brokers";
                    case MIRROR_STOPPED, MIRROR_PROBLEM, MIRROR_LAG -> "mirror";
                    default -> "connectors";
                };
        // The ids of these alerts are "risk/KIND/TOPIC/GROUP" and "KIND/TOPIC/NAME".
        String topic =
                impact == Impact.UNREAD_AT_RISK && !page.equals("groups")
                        ? alert.id().split("/", -1)[2]
                        : page.equals("queues") ? alert.id().split("/", -1)[1] : null;
        String what = alert.summary();
        return of(
                impact,
                alert.id(),
                what,
                what,
                null,
                alert.effect(),
                alert.advice(),
                new Page(page, alert.subject(), topic));
    }

    Alert toAlert() {
        return new Alert(
                key,
                problem.type(),
                problem.level().equals("bad") ? Alert.CRITICAL : Alert.WARNING,
                problem.name(),
                problem.what(),
                problem.effect(),
                problem.advice());
    }

    boolean needsAttention() {
        return impact != Impact.GROUP_IDLE;
    }

    /** The problem with the start time that the gateway recorded, unless it has its own. */
    Problem since(@Nullable Long rememberedMs) {
        return problem.sinceMs() != null || rememberedMs == null
                ? problem
                : new Problem(
                        problem.level(),
                        problem.what(),
                        rememberedMs,
                        problem.effect(),
                        problem.advice(),
                        problem.page(),
                        problem.name(),
                        problem.topic(),
                        problem.type());
    }
}
