package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.alerts.Durations;
import io.taffrail.gateway.alerts.LagThresholds;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.dashboard.GroupSnapshot.GroupEntry;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the problems of the overview page to alerts, and determines which could be checked. */
record ClusterAlerts(ClusterViewBuilder views, LagThresholds thresholds) {

    private static final String GROUP_LAG = "group_lag";

    Observation observe() {
        List<Alert> present =
                views.diagnosis(views.quorum()).findings().stream()
                        .filter(Finding::needsAttention)
                        .map(Finding::toAlert)
                        .toList();
        return new Observation(
                present,
                alert ->
                        views.others().isMeasured().test(alert)
                                && isMeasured(alert)
                                && !isHidden(alert, present));
    }

    /** Empty unless the group exceeds its threshold. */
    static Optional<Alert> lag(GroupEntry group, LagThresholds thresholds) {
        Long thresholdMs = thresholds.ms(group.name());
        Double seconds = group.seconds();
        if (thresholdMs == null || seconds == null || seconds * 1_000 <= thresholdMs) {
            return Optional.empty();
        }
        return Optional.of(
                new Alert(
                        "lag/" + group.name(),
                        GROUP_LAG,
                        Alert.WARNING,
                        group.name(),
                        "Group %s is more than %s behind"
                                .formatted(group.name(), Durations.ofMs(thresholdMs)),
                        "Unconsumed records: %d. The oldest is %s old."
                                .formatted(
                                        group.records(), Durations.ofSeconds(seconds.longValue())),
                        "Start or add consumers, or make them faster."));
    }

    private boolean isMeasured(Alert alert) {
        String subject = alert.subject();
        GroupSnapshot groups = views.groups();
        return switch (alert.id().split("/", 2)[0]) {
            case "loss" -> !LossFindings.isOpen(views.tally().image(), alert.id());
            case "controller" -> views.quorum().hasLeader();
            case "silent", "refused", "disk", "strays", "compactor", "compaction" ->
                    isSampled(subject);
            case "group", "lag" -> groups != null && isGroupMeasured(alert, groups);
            default -> true;
        };
    }

    private boolean isSampled(@Nullable String broker) {
        return views.tally().image().nodes().stream()
                .filter(node -> Integer.toString(node.id()).equals(broker))
                .allMatch(node -> views.brokers().of(node.id()) != null);
    }

    /** The dashboard omits some problems of a broker while it has a worse one. */
    static boolean isHidden(Alert alert, List<Alert> present) {
        String worse =
                switch (alert.type()) {
                    case "disk_almost_full" -> "refused/" + alert.subject();
                    case "replicas_behind" -> "down/" + alert.subject();
                    default -> null;
                };
        return worse != null && present.stream().anyMatch(each -> each.id().equals(worse));
    }

    private boolean isGroupMeasured(Alert alert, GroupSnapshot groups) {
        String name = alert.subject();
        GroupEntry group = name == null ? null : groups.groups().get(name);
        return group == null || !mayContinue(alert.type(), group.local(), thresholds);
    }

    /**
     * The dashboard shows one problem per group, drops an abandoned group after an hour, and needs
     * a minute to find a stuck one. None of that means that the group has recovered.
     */
    static boolean mayContinue(String type, GroupEntry group, LagThresholds thresholds) {
        Double seconds = group.seconds();
        if (!group.isComplete() || !group.isTimed()) {
            return true;
        }
        boolean isBehind = seconds != null && seconds >= GroupFindings.LAG_S_MIN;
        return switch (type) {
            case "group_without_members" -> isBehind && group.members() == 0;
            case "group_behind" -> isBehind && thresholds.ms(group.name()) == null;
            case "group_stuck" -> group.lags().stream().anyMatch(group::mayBeStuck);
            default -> false;
        };
    }
}
