package io.taffrail.cli.setup;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which settings a topic has after a run. Pure. */
final class TopicSettings {

    static final String GROUPS = "retention.groups";

    /** The state of a mirror, a restore, a schedule or a reassignment. */
    private static final Pattern STATE =
            Pattern.compile("(mirror|restore|schedule)\\.(?!max\\.).*|.*\\.throttled\\.replicas");

    /** A queue, a mirror, a restore or a rebalance can have written these. */
    private static final Set<String> SHARED =
            Set.of(
                    GROUPS,
                    "retention.default.ms",
                    "min.insync.replicas",
                    "errors.deadletterqueue.group.enable");

    private TopicSettings() {}

    static boolean isState(String name) {
        return STATE.matcher(name).matches();
    }

    /** The settings that a prune leaves. An inbound endpoint raises the size limit. */
    static Map<String, String> afterPrune(Map<String, String> own, boolean hasInboundEndpoint) {
        var kept = new TreeMap<>(own);
        kept.keySet()
                .removeIf(name ->
                        !isState(name)
                                && !SHARED.contains(name)
                                && !(hasInboundEndpoint && name.equals("max.message.bytes")));
        return kept;
    }

    /**
     * The file only adds to {@code retention.groups}, because others add themselves to it.
     *
     * @param named a null value removes a setting
     * @param keeping the groups with {@code keep_unread}. They are added now, or a shorter
     *     retention could delete their records before their own step
     */
    static Map<String, String> after(
            Map<String, String> own,
            Map<String, @Nullable String> named,
            Collection<String> keeping) {
        var after = new TreeMap<>(own);
        named.forEach((name, value) -> {
            if (!name.equals(GROUPS)) {
                after.compute(name, (_, _) -> value);
            }
        });
        Set<String> groups = new LinkedHashSet<>(groups(own.get(GROUPS)));
        int countBefore = groups.size();
        groups.addAll(groups(named.get(GROUPS)));
        groups.addAll(keeping);
        if (groups.size() > countBefore) {
            after.put(GROUPS, String.join(",", groups));
        }
        return after;
    }

    static List<String> groups(@Nullable String list) {
        return list == null
                ? List.of()
                : Stream.of(list.split(","))
                        .map(String::strip)
                        .filter(each -> !each.isEmpty())
                        .toList();
    }
}
