package io.taffrail.gateway.coordinator.api;

import static io.taffrail.gateway.coordinator.api.ShareGroupHandlers.allOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.DeleteGroup;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.ListGroups;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.Listed;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.GroupType;
import io.taffrail.gateway.coordinator.group.share.ShareRequest;
import io.taffrail.kernel.config.QueueDefaults;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Scheduler;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Deletes the share groups of this coordinator that have had neither members nor topics for {@code
 * offsets.retention.minutes}. Their settings are deleted too if they are the {@link QueueDefaults},
 * which the group's next queue would get again. The time starts over when a group moves to another
 * coordinator.
 */
public final class ShareGroupExpiry {

    private final GroupRequestRouter coordinator;
    private final Supplier<GroupSettings> settings;
    private final Supplier<MetadataImage> images;
    private final ClusterAdmin admin;
    private final Map<String, Long> unusedMs = new ConcurrentHashMap<>();

    public ShareGroupExpiry(
            GroupRequestRouter coordinator,
            Supplier<GroupSettings> settings,
            Supplier<MetadataImage> images,
            ClusterAdmin admin) {
        this.coordinator = coordinator;
        this.settings = settings;
        this.images = images;
        this.admin = admin;
    }

    /** Checks periodically, until the coordinator stops responding. */
    public void start() {
        long intervalMs = settings.get().offsetsCheckIntervalMs();
        var _ =
                Scheduler.SYSTEM
                        .after(intervalMs, () -> check(intervalMs))
                        .whenComplete((_, _) -> start());
    }

    /**
     * @param elapsedMs the time since the last check
     */
    CompletableFuture<List<Boolean>> check(long elapsedMs) {
        return coordinator
                .submitToAll(new ListGroups())
                .thenCompose(responses -> {
                    List<String> ids =
                            responses.stream()
                                    .flatMap(each ->
                                            each.fold(List::stream, _ -> Stream.<Listed>empty()))
                                    .filter(group -> group.type() == GroupType.SHARE)
                                    .map(Listed::groupId)
                                    .toList();
                    unusedMs.keySet().retainAll(Set.copyOf(ids));
                    return allOf(ids.stream().map(id -> check(id, elapsedMs)));
                });
    }

    /** Completes with whether the group was deleted. */
    private CompletableFuture<Boolean> check(String id, long elapsedMs) {
        return coordinator
                .route(new ShareRequest.Describe(id))
                .thenCompose(response -> {
                    if (!response.fold(this::isUnused, _ -> false)) {
                        unusedMs.remove(id);
                        return completedFuture(false);
                    }
                    long forMs = unusedMs.merge(id, 0L, (before, _) -> before + elapsedMs);
                    return forMs < settings.get().offsetsRetentionMs()
                            ? completedFuture(false)
                            : delete(id);
                });
    }

    private boolean isUnused(ShareRequest.Description group) {
        MetadataImage image = images.get();
        return group.members().isEmpty()
                && group.topics().stream().allMatch(topic -> image.topic(topic.id()) == null);
    }

    /** The coordinator rejects the deletion if the group has been used in the meantime. */
    private CompletableFuture<Boolean> delete(String id) {
        return coordinator
                .route(new DeleteGroup(id))
                .thenCompose(response ->
                        response.fold(_ -> deleteDefaults(id), _ -> completedFuture(false)));
    }

    private CompletableFuture<Boolean> deleteDefaults(String id) {
        unusedMs.remove(id);
        MetadataImage image = images.get();
        if (!QueueDefaults.areAllSettingsOf(id, image)) {
            return completedFuture(true);
        }
        List<ConfigChange> removals =
                QueueDefaults.of(image).keySet().stream()
                        .map(name -> new ConfigChange(name, null))
                        .toList();
        return admin.alterConfigs(ConfigResource.group(id), removals)
                .thenCompose(_ -> coordinator.route(new ShareRequest.Describe(id)))
                .thenCompose(found ->
                        found.fold(_ -> restoreDefaults(id, image), _ -> completedFuture(true)));
    }

    /** A queue was created before the settings were removed, and relies on them. */
    private CompletableFuture<Boolean> restoreDefaults(String id, MetadataImage image) {
        List<ConfigChange> defaults =
                QueueDefaults.of(image).entrySet().stream()
                        .map(each -> new ConfigChange(each.getKey(), each.getValue()))
                        .toList();
        return admin.alterConfigs(ConfigResource.group(id), defaults).thenApply(_ -> false);
    }
}
