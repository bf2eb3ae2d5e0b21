package io.taffrail.broker.tier;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties the folders of topics that the metadata proves to be deleted. The active broker with the
 * lowest ID does it. Confined to the loop of the {@link BucketWatch}.
 */
final class DeletedTopics {
    static final String FOLDER = "topics/";

    private static final Logger LOG = LoggerFactory.getLogger(DeletedTopics.class);

    private final Bucket bucket;
    private final BucketWatch watch;
    private final TierPorts ports;
    private boolean isRunning;
    private volatile @Nullable String failure;

    DeletedTopics(Bucket bucket, BucketWatch watch, TierPorts ports) {
        this.bucket = bucket;
        this.watch = watch;
        this.ports = ports;
    }

    /** Why the last attempt failed, or null. Thread-safe. */
    @Nullable String failure() {
        return failure;
    }

    void sweep() {
        Set<Integer> users = watch.brokers();
        if (isRunning || users == null || watch.failure() != null || !watch.mayDelete()) {
            return;
        }
        if (ports.image().get().brokers().stream()
                .anyMatch(each -> each.id() < ports.localId() && users.contains(each.id()))) {
            failure = null;
            return;
        }
        isRunning = true;
        var _ =
                empty(FOLDER, "", this::isOfDeletedTopic)
                        .whenCompleteAsync((_, error) -> onSwept(error), ports.loop()::execute);
    }

    private void onSwept(@Nullable Throwable error) {
        isRunning = false;
        String why =
                error == null || Tiering.isPaused(error)
                        ? null
                        : RemoteStorageException.of(error).getMessage();
        if (why != null && failure == null) {
            LOG.warn("cannot delete the objects of a deleted topic, and will retry: {}", why);
        }
        failure = why;
    }

    private boolean isOfDeletedTopic(String name) {
        if (!name.matches("[\\w-]{22}/")) {
            return false;
        }
        ByteBuffer id =
                ByteBuffer.wrap(
                        Base64.getUrlDecoder().decode(name.substring(0, name.length() - 1)));
        return ports.image().get().recovery().wasDeleted(new UUID(id.getLong(), id.getLong()));
    }

    /** Only what a broker has written. */
    private static boolean isOwn(String name) {
        return name.matches("\\d+/") || ObjectName.parse(name) != null;
    }

    private CompletableFuture<Void> empty(
            String folder, String after, Predicate<String> isIncluded) {
        return bucket.list(folder, after)
                .thenCompose(listing -> {
                    Map<Boolean, List<String>> byIsFolder =
                            listing.names().stream()
                                    .filter(isIncluded)
                                    .collect(Collectors.partitioningBy(name -> name.endsWith("/")));
                    CompletableFuture<Void> done =
                            watch.delete(folder, byIsFolder.getOrDefault(false, List.of()));
                    for (String inner : byIsFolder.getOrDefault(true, List.of())) {
                        done =
                                done.thenCompose(
                                        _ -> empty(folder + inner, "", DeletedTopics::isOwn));
                    }
                    return listing.hasMore()
                            ? done.thenCompose(
                                    _ -> empty(folder, listing.names().getLast(), isIncluded))
                            : done;
                });
    }
}
