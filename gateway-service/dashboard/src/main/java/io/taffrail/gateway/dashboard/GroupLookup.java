package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.GroupSnapshot.GroupEntry;
import io.taffrail.gateway.dashboard.GroupViews.GroupDetail;
import io.taffrail.gateway.lag.GroupLags;
import io.taffrail.gateway.lag.GroupProgress;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.GroupDirectory;
import io.taffrail.gateway.link.GroupDirectory.Standing;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Describes one group. It queries the coordinator for members and offsets, and the partition
 * leaders for the lag.
 */
final class GroupLookup {

    private final GroupDirectory directory;
    private final ClusterMetadata metadata;
    private final GroupLags lags;
    private final Clock clock;
    private final int readsMax;

    GroupLookup(
            GroupDirectory directory,
            ClusterMetadata metadata,
            GroupLags lags,
            Clock clock,
            int readsMax) {
        this.directory = directory;
        this.metadata = metadata;
        this.lags = lags;
        this.clock = clock;
        this.readsMax = readsMax;
    }

    /**
     * @param snapshot the last snapshot, or null
     */
    CompletableFuture<Answer<GroupDetail>> detail(String name, @Nullable GroupSnapshot snapshot) {
        GroupEntry entry = snapshot == null ? null : snapshot.groups().get(name);
        Answer<Standing> unknown =
                Answer.refused(ErrorCode.GROUP_ID_NOT_FOUND, "group " + name + " does not exist");
        return directory
                .standings(List.of(name))
                .thenCompose(answers ->
                        answers.getOrDefault(name, unknown)
                                .thenRequest(standing -> measure(standing, entry)));
    }

    private CompletableFuture<Answer<GroupDetail>> measure(
            Standing standing, @Nullable GroupEntry entry) {
        var progress =
                GroupProgress.of(standing.description(), standing.committed())
                        .withWholeTopics(metadata.image());
        return lags.of(List.of(progress), List.of(), readsMax)
                .thenApplyAsync(round ->
                        Answer.of(
                                GroupViewBuilder.detail(
                                        standing.description(),
                                        round.groups().getOrDefault(progress.group(), List.of()),
                                        round.unavailable(progress, metadata.image()),
                                        standing.committed(),
                                        entry,
                                        clock.nowMs())));
    }
}
