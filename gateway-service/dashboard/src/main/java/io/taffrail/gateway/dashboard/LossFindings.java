package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.alerts.Alert;
import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.kernel.config.LateWrites;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.LossReport;
import io.taffrail.kernel.metadata.LossSentences;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The reports of lost records that are not dismissed, as problems. Deterministic, without I/O. */
final class LossFindings {
    /** The newest are listed, so that a new loss always causes an alert. */
    private static final int LISTED_MAX = 10;

    private LossFindings() {}

    static List<Finding> of(MetadataImage image) {
        var open =
                image.losses().entrySet().stream()
                        .filter(each -> each.getValue().isOpen())
                        .sorted(Comparator.comparingLong(each -> -each.getValue().firstMs()))
                        .toList();
        List<Finding> findings = new ArrayList<>();
        open.stream()
                .limit(LISTED_MAX)
                .forEach(each ->
                        findings.add(
                                of(each.getKey(), topicOf(image, each.getKey()), each.getValue())));
        if (open.size() > LISTED_MAX) {
            String what = "There are " + open.size() + " reports of lost records";
            findings.add(
                    Finding.of(
                            Impact.UNREAD_LOST,
                            "losses",
                            what,
                            what,
                            null,
                            open.size() < LossReport.REPORTS_MAX
                                    ? "Only the newest are listed as problems."
                                    : "That is the limit, so the losses of other groups are not recorded.",
                            "Run taffrail loss list, and dismiss those that you have handled.",
                            Page.of("groups")));
        }
        return findings;
    }

    /** Whether that alert's report is still open, even if it is not listed. */
    static boolean isOpen(MetadataImage image, String alertId) {
        return image.losses().entrySet().stream()
                .anyMatch(each ->
                        each.getValue().isOpen()
                                && id(each.getKey(), topicOf(image, each.getKey()))
                                        .equals(alertId));
    }

    private static String topicOf(MetadataImage image, Loss.Key key) {
        return Objects.requireNonNull(image.topic(key.topicId())).name();
    }

    private static String id(Loss.Key key, String topic) {
        return "loss/" + key.kind().label() + "/" + topic + "/" + key.group();
    }

    /** The page for a warning, whose id has its kind as the second part. */
    static String pageOf(Alert warning) {
        return Stream.of(Loss.Kind.values())
                .filter(kind -> warning.id().startsWith("risk/" + kind.label() + "/"))
                .findFirst()
                .map(LossFindings::pageOf)
                .orElse("groups");
    }

    private static String pageOf(Loss.Kind kind) {
        return LossSentences.isOfQueue(kind) ? "queues" : "group";
    }

    private static Finding of(Loss.Key key, String topic, LossReport report) {
        boolean isWrite = key.kind() == Loss.Kind.LATE_WRITE;
        String what = LossSentences.summary(key.kind(), key.group(), topic, report.count());
        String effect =
                switch (key.kind()) {
                    case UNCOMMITTED, UNFINISHED -> "Retention deleted them.";
                    case DEAD_LETTERS ->
                            "Retention deleted them or their records, so they cannot be redriven.";
                    case OFFSETS_EXPIRED ->
                            "Its offsets expired, so its consumers start where auto.offset.reset says.";
                    case LATE_WRITE ->
                            "Their timestamps are so old that the next retention check can delete them.";
                };
        String advice =
                switch (key.kind()) {
                    case UNCOMMITTED, UNFINISHED, DEAD_LETTERS ->
                            "Write them again from their source or a backup, if they are needed.";
                    case OFFSETS_EXPIRED ->
                            "Reset the group to the first of these offsets before it starts.";
                    case LATE_WRITE ->
                            "To keep such records, run "
                                    + LateWrites.command(topic)
                                    + " and write the deleted ones again.";
                };
        return Finding.of(
                isWrite ? Impact.LATE_WRITE : Impact.UNREAD_LOST,
                id(key, topic),
                what,
                what,
                report.firstMs(),
                effect + " Offsets: " + report.offsetsText() + ".",
                advice
                        + " Then dismiss this report: taffrail loss dismiss --topic "
                        + topic
                        + (isWrite
                                ? " --cause " + key.kind().label()
                                : " --group " + quoted(key.group())),
                isWrite
                        ? Page.of("topic", topic)
                        : new Page(pageOf(key.kind()), key.group(), topic));
    }

    private static String quoted(String word) {
        return word.matches("[\\w.:@/-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
