package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.EventViews.Event;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.LossSentences;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.protocol.wire.HistoryLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/** Describes an entry of the cluster's history in one sentence. Deterministic, without I/O. */
final class EventSentences {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final JsonNode NOTHING = JsonNodeFactory.instance.objectNode();
    private static final int NONE = -1;

    private static final Map<String, String> KINDS =
            Map.ofEntries(
                    Map.entry("LEADER_CHANGED", "election"),
                    Map.entry("REPLICA_REPORTED", "election"),
                    Map.entry("ISR_CHANGED", "isr"),
                    Map.entry("COORDINATOR_CHANGED", "group"),
                    Map.entry("REPLICAS_CHANGED", "admin"),
                    Map.entry("LOSS_REPORTED", "group"),
                    Map.entry("LOSS_DISMISSED", "group"),
                    Map.entry("ERASURE_STARTED", "topic"),
                    Map.entry("ERASURE_COMPLETED", "topic"),
                    Map.entry("TOPIC_CREATED", "topic"),
                    Map.entry("TOPIC_DELETED", "topic"),
                    Map.entry("PARTITIONS_ADDED", "topic"),
                    Map.entry("CONFIG_CHANGED", "config"),
                    Map.entry("NODE_REGISTERED", "node"),
                    Map.entry("NODE_FENCED", "node"),
                    Map.entry("NODE_UNFENCED", "node"),
                    Map.entry("NODE_SHUTDOWN_BEGUN", "node"),
                    Map.entry("NODE_UNREGISTERED", "node"),
                    Map.entry("ACL_ADDED", "admin"),
                    Map.entry("ACL_REMOVED", "admin"),
                    Map.entry("PASSWORD_CHANGED", "admin"),
                    Map.entry("QUOTA_CHANGED", "admin"),
                    Map.entry("API_KEY_CHANGED", "admin"),
                    Map.entry("CLUSTER_CREATED", "quorum"));

    private static final String OTHER_KIND = "admin";

    /** An empty string means that the sentence already implies the reason. */
    private static final Map<String, String> REASONS =
            Map.ofEntries(
                    Map.entry("LEADER_FENCED", "broker down"),
                    Map.entry("LEADER_SHUTTING_DOWN", "broker shutting down"),
                    Map.entry("LEADER_RETURNED", "broker up again"),
                    Map.entry("LEADER_ELECTED", ""),
                    Map.entry("LEADER_DRAINED", "broker drained"),
                    Map.entry("REPLICA_INCOMPLETE", "replica incomplete"),
                    Map.entry("LONGEST_LOG_ELECTED", "longest log elected"),
                    Map.entry("ISR_SHRUNK", "replica lagging"),
                    Map.entry("ISR_EXPANDED", "replica caught up"),
                    Map.entry("REPLICA_FENCED", "broker down"),
                    Map.entry("REPLICA_LOST", "replica lost its disk"),
                    Map.entry("UNCLEAN_LEADER_ELECTED", "unclean leader election"),
                    Map.entry("PREFERRED_LEADER_ELECTED", "preferred leader election"),
                    Map.entry("REASSIGNMENT_BEGUN", "reassignment started"),
                    Map.entry("COORDINATOR_CHANGED", ""));

    private EventSentences() {}

    /**
     * The event types that a filter selects, separated by commas; null for all.
     *
     * @param wanted types or kinds, separated by commas
     */
    static @Nullable String types(String wanted) {
        if (wanted.isEmpty()) {
            return null;
        }
        List<String> types = new ArrayList<>();
        for (String word : wanted.split(",")) {
            List<String> ofKind =
                    KINDS.entrySet().stream()
                            .filter(entry -> entry.getValue().equals(word))
                            .map(Map.Entry::getKey)
                            .sorted()
                            .toList();
            types.addAll(ofKind.isEmpty() ? List.of(word.toUpperCase(Locale.ROOT)) : ofKind);
            if (word.equals(OTHER_KIND)) {
                types.addAll(List.of("PRODUCER_IDS_ALLOCATED", "FEATURE_LEVEL_CHANGED"));
                types.addAll(AccessSentences.ADMIN_KINDS);
            }
        }
        return String.join(",", types);
    }

    static Event event(HistoryLine line) {
        JsonNode before = json(line.beforeJson());
        JsonNode after = json(line.afterJson());
        String subject = subject(line);
        return new Event(
                Long.toString(line.id()),
                line.timeMs(),
                line.kind(),
                KINDS.getOrDefault(line.kind(), OTHER_KIND),
                subject,
                line.principal(),
                line.reason(),
                before,
                after,
                sentence(
                        line,
                        subject,
                        before == null ? NOTHING : before,
                        after == null ? NOTHING : after));
    }

    private static @Nullable JsonNode json(@Nullable String text) {
        if (text == null) {
            return null;
        }
        try {
            return JSON.readTree(text);
        } catch (JacksonException e) {
            // A state that is not JSON is shown as text.
            return JsonNodeFactory.instance.stringNode(text);
        }
    }

    private static String subject(HistoryLine line) {
        return switch (line.resourceType()) {
            case "NODE" -> node(line.resourceName());
            case "BROKER" ->
                    line.resourceName().isEmpty() ? "all brokers" : node(line.resourceName());
            case "CLUSTER" -> "the cluster";
            case "CONTROLLER" ->
                    line.resourceName().isEmpty()
                            ? "the controllers' properties file"
                            : "the brokers' static settings";
            case "GROUP" -> "group " + line.resourceName();
            case "SUBJECT" -> "subject " + line.resourceName();
            case "FEATURE" -> "feature " + line.resourceName();
            default -> line.resourceName();
        };
    }

    private static String node(String id) {
        return node(Integer.parseInt(id));
    }

    private static String node(int id) {
        return (NodeRole.of(id) == NodeRole.GATEWAY ? "gateway " : "broker ") + id;
    }

    private static String sentence(
            HistoryLine line, String subject, JsonNode before, JsonNode after) {
        String change =
                switch (line.kind()) {
                    case "CLUSTER_CREATED" -> "cluster created";
                    case "TOPIC_CREATED" ->
                            "topic %s created (%s, replication factor %d)"
                                    .formatted(
                                            subject,
                                            many(after.path("partitions").asInt(0), "partition"),
                                            after.path("replicationFactor").asInt(0));
                    case "TOPIC_DELETED" -> "topic " + subject + " deleted";
                    case "PARTITIONS_ADDED" ->
                            "topic %s: partitions increased from %d to %d"
                                    .formatted(
                                            subject,
                                            before.path("partitions").asInt(0),
                                            after.path("partitions").asInt(0));
                    case "ERASURE_STARTED" -> erasure(subject, after) + " started";
                    case "ERASURE_COMPLETED" -> erasure(subject, after) + " completed";
                    case "LOSS_REPORTED" -> loss(subject, after);
                    case "LOSS_DISMISSED" -> "report dismissed: " + loss(subject, before);
                    case "LEADER_CHANGED" -> election(subject, before, after);
                    case "REPLICA_REPORTED" -> report(subject, line.reason(), after);
                    case "ISR_CHANGED" -> isr(subject, before, after);
                    case "REPLICAS_CHANGED" ->
                            "%s: replicas changed from %s to %s"
                                    .formatted(
                                            subject,
                                            joined(ids(before.path("replicas"))),
                                            joined(ids(after.path("replicas"))));
                    case "COORDINATOR_CHANGED" -> coordinator(subject, before, after);
                    case "CONFIG_CHANGED" -> subject + ": " + settings(before, after);
                    case "NODE_REGISTERED" -> subject + " registered";
                    case "NODE_FENCED" -> subject + " went down";
                    case "NODE_UNFENCED" -> subject + " is up";
                    case "NODE_SHUTDOWN_BEGUN" -> subject + " is shutting down";
                    case "NODE_UNREGISTERED" -> subject + " was removed from the cluster";
                    case "PRODUCER_IDS_ALLOCATED" -> subject + " reserved a range of producer IDs";
                    case "FEATURE_LEVEL_CHANGED" ->
                            "%s: level changed from %d to %d"
                                    .formatted(
                                            subject,
                                            before.path("level").asInt(0),
                                            after.path("level").asInt(0));
                    default ->
                            Objects.requireNonNullElseGet(
                                    AccessSentences.of(line.kind(), subject, before, after),
                                    () -> words(line.kind()) + ": " + subject);
                };
        String reason = reason(line.reason());
        // Names in Kafka are case-sensitive.
        boolean beginsWithAName =
                subject.equals(line.resourceName()) && change.startsWith(subject + ":");
        return (beginsWithAName ? change : capitalized(change))
                + (reason.isEmpty() ? "" : " (" + reason + ")");
    }

    private static String reason(@Nullable String name) {
        return name == null ? "" : REASONS.getOrDefault(name, words(name));
    }

    private static String erasure(String topic, JsonNode facts) {
        int keys = facts.path("keys").asInt(0);
        return "topic %s: erasure of %d %s for %s"
                .formatted(
                        topic,
                        keys,
                        keys == 1 ? "key" : "keys",
                        facts.path("requestedBy").asString(""));
    }

    private static String loss(String topic, JsonNode facts) {
        Loss.Kind kind =
                Loss.Kind.valueOf(facts.path("cause").asString("").toUpperCase(Locale.ROOT));
        return LossSentences.summary(
                        kind,
                        facts.path("group").asString(""),
                        topic,
                        facts.path("records").asLong(0))
                + " (offsets: "
                + facts.path("offsets").asString("")
                + ")";
    }

    private static String election(String subject, JsonNode before, JsonNode after) {
        int leader = after.path("leader").asInt(NONE);
        int was = before.path("leader").asInt(NONE);
        if (leader == was) {
            return "%s: leader epoch changed to %d"
                    .formatted(subject, after.path("leaderEpoch").asInt(0));
        }
        if (leader == NONE) {
            return "%s: no leader, previously %s".formatted(subject, node(was));
        }
        return was == NONE
                ? "%s: %s became leader".formatted(subject, node(leader))
                : "%s: leader changed from %s to %s".formatted(subject, node(was), node(leader));
    }

    private static String report(String subject, @Nullable String condition, JsonNode log) {
        String reported =
                "%s: %s reported its log"
                        .formatted(
                                subject,
                                log.has("broker") ? node(log.path("broker").asInt(0)) : "a broker");
        long end = log.path("endOffset").asLong(0);
        long committed = log.path("committedEnd").asLong(0);
        return "UNAVAILABLE".equals(condition)
                ? reported
                : reported
                        + ", which ends at offset "
                        + end
                        + (committed > end ? " instead of " + committed : "");
    }

    private static String isr(String subject, JsonNode before, JsonNode after) {
        List<String> left = ids(before.path("isr"));
        List<String> joined = ids(after.path("isr"));
        left.removeAll(ids(after.path("isr")));
        joined.removeAll(ids(before.path("isr")));
        List<String> changes = new ArrayList<>();
        if (!left.isEmpty()) {
            changes.add(brokers(left) + " left the in-sync replicas");
        }
        if (!joined.isEmpty()) {
            changes.add(brokers(joined) + " joined the in-sync replicas");
        }
        return subject
                + ": "
                + (changes.isEmpty() ? "in-sync replicas unchanged" : String.join(", ", changes));
    }

    private static String coordinator(String subject, JsonNode before, JsonNode after) {
        int now = after.path("coordinator").asInt(NONE);
        int was = before.path("coordinator").asInt(NONE);
        String partition = "partition " + subject.substring(subject.lastIndexOf('-') + 1);
        return now == NONE
                ? "%s stopped being group coordinator (%s)".formatted(node(was), partition)
                : "%s became group coordinator (%s)".formatted(node(now), partition);
    }

    private static String settings(JsonNode before, JsonNode after) {
        Set<String> names = new TreeSet<>(before.propertyNames());
        names.addAll(after.propertyNames());
        return names.stream()
                .map(name ->
                        "%s changed from %s to %s"
                                .formatted(name, setting(name, before), setting(name, after)))
                .collect(Collectors.joining(", "));
    }

    private static String setting(String name, JsonNode settings) {
        JsonNode value = settings.get(name);
        return value == null ? "default" : SettingUnits.readable(name, value.asString(""));
    }

    private static List<String> ids(JsonNode ids) {
        List<String> each = new ArrayList<>();
        ids.forEach(id -> each.add(id.asString("")));
        return each;
    }

    private static String joined(List<String> ids) {
        return ids.isEmpty() ? "none" : String.join(", ", ids);
    }

    private static String brokers(List<String> ids) {
        return (ids.size() == 1 ? "broker " : "brokers ") + joined(ids);
    }

    private static String many(int count, String one) {
        return count + " " + (count == 1 ? one : one + "s");
    }

    private static String words(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String capitalized(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
