package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.ControllerCommand.ChangeLosses;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.LossReport;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.LossChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Keeps the reports of lost records, within their limit. */
final class LossRules {
    private LossRules() {}

    static Decision<MetadataEvent, CommandReply> change(MetadataImage image, ChangeLosses command) {
        Map<Loss.Key, LossReport> reports = new TreeMap<>(image.losses());
        List<MetadataEvent> events = new ArrayList<>();
        for (Loss.Key key : command.dismissed()) {
            LossReport report = reports.getOrDefault(key, LossReport.NONE);
            if (report.isOpen()) {
                reports.put(key, report.dismissed());
                events.add(new LossChanged(key, report.dismissed()));
            }
        }
        Map<Loss.Key, List<Loss>> added =
                command.added().stream()
                        .filter(each ->
                                each.range().count() > 0
                                        && image.partition(
                                                        each.key().topicId(),
                                                        each.range().partition())
                                                != null)
                        .collect(
                                Collectors.groupingBy(
                                        Loss::key, TreeMap::new, Collectors.toList()));
        added.forEach((key, losses) -> {
            LossReport before = reports.getOrDefault(key, LossReport.NONE);
            LossReport after = before.plus(losses);
            if (!after.equals(before) && (reports.containsKey(key) || makeRoom(reports, events))) {
                reports.put(key, after);
                events.add(new LossChanged(key, after));
            }
        });
        return new Decision<>(events, new Accepted());
    }

    /** Only a dismissed report is replaced. */
    private static boolean makeRoom(Map<Loss.Key, LossReport> reports, List<MetadataEvent> events) {
        if (reports.size() >= LossReport.REPORTS_MAX) {
            reports.entrySet().stream()
                    .filter(each -> !each.getValue().isOpen())
                    .min(Comparator.comparingLong(each -> each.getValue().lastMs()))
                    .map(Map.Entry::getKey)
                    .ifPresent(oldest -> {
                        reports.remove(oldest);
                        events.add(new LossChanged(oldest, LossReport.NONE));
                    });
        }
        return reports.size() < LossReport.REPORTS_MAX;
    }

    /** Older versions cannot read a snapshot with reports. */
    static List<LossChanged> downgradeEvents(MetadataImage image, short level) {
        return level >= RulesLevels.UNREAD_RECORDS
                ? List.of()
                : image.losses().keySet().stream()
                        .map(key -> new LossChanged(key, LossReport.NONE))
                        .toList();
    }
}
