package io.taffrail.copy.backup;

import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The value of a topic's {@code restore.backup}. Until the topic is finished, it also has the
 * options with which a repeated command continues.
 *
 * @param replicas 0 if it was not specified
 * @param retentionPauseMs -1 if it was not specified
 */
record RestoreMark(
        String backupId,
        String topic,
        Set<String> excluded,
        int replicas,
        boolean withGroups,
        long retentionPauseMs) {

    private static final Pattern TEXT =
            Pattern.compile(
                    "(\\S+)/(\\S+)(?: exclude=(\\S+))?(?: replicas=(\\d{1,5}))?( groups=false)?(?: pause=(\\d{1,18}))?");

    static RestoreMark of(Manifest backup, String topic, RestoreOptions options) {
        return new RestoreMark(
                backup.id(),
                topic,
                options.excluded(),
                options.replicas(),
                options.withGroups(),
                options.retentionPauseMs());
    }

    /** Null if no restore has created the topic. */
    static @Nullable RestoreMark read(MetadataImage image, String name) {
        Matcher text =
                TEXT.matcher(
                        image.configs(ConfigResource.topic(name))
                                .getOrDefault(BackupConfigs.RESTORED_FROM, ""));
        if (!text.matches()) {
            return null;
        }
        return new RestoreMark(
                text.group(1),
                text.group(2),
                text.group(3) == null
                        ? Set.of()
                        : Set.copyOf(List.of(text.group(3).split(",", -1))),
                text.group(4) == null ? 0 : Integer.parseInt(text.group(4)),
                text.group(5) == null,
                text.group(6) == null ? -1 : Long.parseLong(text.group(6)));
    }

    /** The value of a finished topic. */
    String origin() {
        return backupId + "/" + topic;
    }

    String text() {
        return origin()
                + (excluded.isEmpty()
                        ? ""
                        : " exclude=" + String.join(",", new TreeSet<>(excluded)))
                + (replicas == 0 ? "" : " replicas=" + replicas)
                + (withGroups ? "" : " groups=false")
                + (retentionPauseMs < 0 ? "" : " pause=" + retentionPauseMs);
    }

    /** The options of a repeated command, with those that it leaves out taken from here. */
    RestoreOptions complete(RestoreOptions given) {
        return new RestoreOptions(
                given.topic(),
                given.newName(),
                Stream.concat(excluded.stream(), given.excluded().stream())
                        .collect(Collectors.toSet()),
                given.replicas() == 0 ? replicas : given.replicas(),
                given.withGroups() && withGroups,
                given.retentionPauseMs() < 0 ? retentionPauseMs : given.retentionPauseMs());
    }
}
