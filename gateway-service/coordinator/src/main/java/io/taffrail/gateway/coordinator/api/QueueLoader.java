package io.taffrail.gateway.coordinator.api;

import static io.taffrail.gateway.coordinator.api.ShareGroupHandlers.allOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.taffrail.gateway.clusterclient.QueueLeaders;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.ListGroups;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.Listed;
import io.taffrail.gateway.coordinator.group.GroupType;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Topic;
import io.taffrail.gateway.coordinator.group.share.ShareRequest;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes new partition leaders load the queues of this coordinator's groups. A leader does not know
 * its queues, so a queue without workers would report no metrics and write no pending dead letters.
 */
public final class QueueLoader {

    private static final long INTERVAL_MS = 5_000;

    private final GroupRequestRouter coordinator;
    private final QueueLeaders leaders;

    // Guarded by this.
    private MetadataImage image = MetadataImage.EMPTY;
    private long loadedIndex = -1;
    private boolean isRunning;

    public QueueLoader(GroupRequestRouter coordinator, QueueLeaders leaders) {
        this.coordinator = coordinator;
        this.leaders = leaders;
    }

    /** Called after the coordinator has been given the image. */
    public synchronized void follow(MetadataImage newest) {
        image = newest;
        if (!isRunning
                && image.appliedIndex() != loadedIndex
                && image.topic(QueueStateTopic.NAME) != null) {
            isRunning = true;
            var _ = Scheduler.SYSTEM.after(INTERVAL_MS, this::load);
        }
    }

    private synchronized CompletableFuture<Boolean> load() {
        MetadataImage known = image;
        return coordinator
                .submitToAll(new ListGroups())
                .thenComposeAsync(
                        responses ->
                                all(
                                        responses,
                                        response ->
                                                response.fold(
                                                        groups ->
                                                                all(
                                                                        groups,
                                                                        each -> load(each, known)),
                                                        _ -> completedFuture(false))),
                        Scheduler.SYSTEM)
                .whenComplete((isComplete, _) -> onLoaded(known, Boolean.TRUE.equals(isComplete)));
    }

    private synchronized void onLoaded(MetadataImage known, boolean isComplete) {
        loadedIndex = isComplete ? known.appliedIndex() : -1;
        isRunning = false;
        follow(image);
    }

    private CompletableFuture<Boolean> load(Listed group, MetadataImage known) {
        String id = group.groupId();
        if (group.type() != GroupType.SHARE || DeadLetter.isRedriveGroup(id)) {
            return completedFuture(true);
        }
        return coordinator
                .route(new ShareRequest.Describe(id))
                .thenCompose(response ->
                        response.fold(
                                found ->
                                        all(
                                                found.topics(),
                                                each -> load(id, known.topic(each.id()))),
                                _ -> completedFuture(false)));
    }

    private CompletableFuture<Boolean> load(String group, @Nullable TopicImage topic) {
        if (topic == null) {
            return completedFuture(true);
        }
        List<Item> items = Topic.of(topic).numbers().stream().map(Item::of).toList();
        return leaders.send(QueueCommand.of(group, topic.id(), Action.DESCRIBE, items))
                .thenApply(results ->
                        results.stream()
                                .allMatch(each ->
                                        each.error() == null
                                                || each.hasFailedWith(
                                                        ErrorCode.GROUP_ID_NOT_FOUND)));
    }

    /** Whether the step succeeded for every item. */
    private static <T> CompletableFuture<Boolean> all(
            List<T> items, Function<T, CompletableFuture<Boolean>> step) {
        return allOf(items.stream().map(step)).thenApply(results -> !results.contains(false));
    }
}
