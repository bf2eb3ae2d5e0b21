package io.taffrail.gateway.alerts;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import io.taffrail.protocol.wire.QueueProblemsResponse;
import io.taffrail.protocol.wire.QueueProblemsResponse.QueueName;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Selects the queues that can have an alert, because describing one takes a request to each of its
 * leaders. Used by one thread at a time.
 */
public final class QueueSelection {

    private final Supplier<MetadataImage> metadata;
    private final IntFunction<CompletableFuture<CallResult<QueueProblemsResponse>>> problems;
    private final Supplier<CompletableFuture<CallResult<List<WorkQueue.Listed>>>> all;
    private MetadataImage known = MetadataImage.EMPTY;

    /**
     * @param problems queries a broker
     * @param all lists every queue
     */
    public QueueSelection(
            Supplier<MetadataImage> metadata,
            IntFunction<CompletableFuture<CallResult<QueueProblemsResponse>>> problems,
            Supplier<CompletableFuture<CallResult<List<WorkQueue.Listed>>>> all) {
        this.metadata = metadata;
        this.problems = problems;
        this.all = all;
    }

    /**
     * Selects every queue if a broker does not respond. Blocks.
     *
     * @param unresolved the queues that had an alert, or could not be measured
     */
    CallResult<Collection<QueueName>> next(LagThresholds thresholds, Set<QueueName> unresolved) {
        MetadataImage image = metadata.get();
        if (image.rulesLevel() < RulesLevels.CHANGE_POLLS) {
            return everyQueue();
        }
        Set<QueueName> selected = new LinkedHashSet<>(unresolved);
        selected.removeIf(queue -> image.topic(queue.topic()) == null);
        for (var poll : image.brokers().stream().map(each -> problems.apply(each.id())).toList()) {
            if (!(poll.join() instanceof CallResult.Success<QueueProblemsResponse>(var reported))) {
                return everyQueue();
            }
            selected.addAll(reported.queues());
        }
        // A new leader may not have loaded its queues, and an offline partition has no leader.
        Set<String> changed = image.topicsDifferingFrom(known);
        known = image;
        for (TopicImage topic : image.topics()) {
            for (String group : TopicQueues.groups(image, topic.name())) {
                if (changed.contains(topic.name()) || thresholds.ms(group) != null) {
                    selected.add(new QueueName(topic.name(), group));
                }
            }
        }
        return CallResult.of(selected);
    }

    private CallResult<Collection<QueueName>> everyQueue() {
        return all.get()
                .join()
                .map(listed ->
                        listed.stream()
                                .map(each -> new QueueName(each.topic(), each.group()))
                                .toList());
    }
}
