package io.taffrail.gateway.unread;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.LossReport;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends losses to the controller until it has stored them. */
final class LossOutbox {
    private static final Logger LOG = LoggerFactory.getLogger(LossOutbox.class);

    /** Above this limit, no more deletions are examined until a controller responds. */
    private static final int UNSENT_MAX = 20_000;

    private static final int LOSSES_PER_REQUEST = 2_000;

    /** A long import must not change the metadata at every check. */
    private static final long UPDATE_MS = 10_000;

    private final ClusterOperations operations;
    private final Map<Loss.Key, Set<Loss>> unsent = new LinkedHashMap<>();
    private long nextUpdateMs = Long.MIN_VALUE;

    LossOutbox(ClusterOperations operations) {
        this.operations = operations;
    }

    boolean isFull() {
        return unsent.values().stream().mapToInt(Set::size).sum() >= UNSENT_MAX;
    }

    void add(Loss loss) {
        unsent.computeIfAbsent(loss.key(), _ -> new LinkedHashSet<>()).add(loss);
    }

    void send(MetadataImage image, long stopwatchMs) {
        unsent.entrySet().removeIf(each -> !isNews(image, each.getKey(), each.getValue()));
        if (unsent.isEmpty()
                || (stopwatchMs < nextUpdateMs
                        && unsent.keySet().stream()
                                .allMatch(key ->
                                        key.kind() == Loss.Kind.LATE_WRITE
                                                && reportOf(image, key).isOpen()))) {
            return;
        }
        nextUpdateMs = stopwatchMs + UPDATE_MS;
        for (List<Loss> some :
                unsent.values().stream()
                        .flatMap(Set::stream)
                        .gather(Gatherers.windowFixed(LOSSES_PER_REQUEST))
                        .toList()) {
            if (operations.changeLosses(some, List.of()).join()
                    instanceof CallResult.Failure<?>(var why)) {
                LOG.debug("cannot report lost records yet: {}", why.message());
                return;
            }
        }
        unsent.clear();
    }

    private static boolean isNews(MetadataImage image, Loss.Key key, Set<Loss> losses) {
        TopicImage topic = image.topic(key.topicId());
        LossReport report = reportOf(image, key);
        return topic != null
                && WatchedGroups.includes(image, key.group(), topic)
                && !report.plus(List.copyOf(losses)).equals(report);
    }

    private static LossReport reportOf(MetadataImage image, Loss.Key key) {
        return image.losses().getOrDefault(key, LossReport.NONE);
    }
}
