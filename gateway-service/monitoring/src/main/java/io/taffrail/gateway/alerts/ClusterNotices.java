package io.taffrail.gateway.alerts;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.GatewayNoticesResponse;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Turns the notices of all gateways into alerts, because any of them can get a sender's retry.
 * Thread-safe.
 */
public final class ClusterNotices {

    public static final List<String> TYPES =
            List.of(
                    "inbound_rejected",
                    "inbound_unverified",
                    "webhook_blocked",
                    "webhook_failing",
                    "upload_abandoned",
                    "lines_rejected");

    /** It is not one of {@link #TYPES}, which count as failed deliveries. */
    public static final String UNREAD_AT_RISK = "unread_at_risk";

    public static final String DEAD_LETTERS_WAITING = "dead_letters_waiting";

    private static final long AGE_MS_MAX = 1_000;

    /** A frozen gateway must not delay the other alerts. */
    private static final long WAIT_MS = 300;

    private final int nodeId;
    private final LocalNotices local;
    private final Supplier<MetadataImage> images;
    private final IntFunction<CompletableFuture<CallResult<GatewayNoticesResponse>>> query;
    private final Clock clock;
    private final Map<Integer, CompletableFuture<?>> polls = new HashMap<>();
    private final Map<Integer, List<Notice>> ofPeers = new ConcurrentHashMap<>();
    private long nextPollMs = Long.MIN_VALUE;

    public ClusterNotices(
            int nodeId,
            LocalNotices local,
            Supplier<MetadataImage> images,
            IntFunction<CompletableFuture<CallResult<GatewayNoticesResponse>>> query,
            Clock clock) {
        this.nodeId = nodeId;
        this.local = local;
        this.images = images;
        this.query = query;
        this.clock = clock;
    }

    /**
     * Blocks briefly. A gateway that does not respond keeps its last notices until it is fenced.
     */
    public synchronized Observation observe() {
        MetadataImage image = images.get();
        List<Integer> peers =
                image.gateways().stream().map(NodeImage::id).filter(id -> id != nodeId).toList();
        if (clock.stopwatchMs() >= nextPollMs) {
            poll(peers);
            nextPollMs = clock.stopwatchMs() + AGE_MS_MAX;
        }
        ofPeers.keySet().retainAll(peers);
        boolean isComplete = ofPeers.keySet().containsAll(peers);
        Map<String, Notice> latest = new TreeMap<>();
        Stream.concat(local.all().stream(), ofPeers.values().stream().flatMap(List::stream))
                .forEach(each ->
                        latest.merge(
                                each.id(),
                                each,
                                (one, other) -> one.timeMs() > other.timeMs() ? one : other));
        return new Observation(
                latest.values().stream()
                        .filter(each -> isKnown(each.type()))
                        .map(each ->
                                new Alert(
                                        each.id(),
                                        each.type(),
                                        Alert.WARNING,
                                        each.subject(),
                                        each.summary(),
                                        each.effect(),
                                        each.advice()))
                        .toList(),
                alert -> isComplete || !isKnown(alert.type()));
    }

    private static boolean isKnown(String type) {
        return TYPES.contains(type)
                || type.equals(UNREAD_AT_RISK)
                || type.equals(DEAD_LETTERS_WAITING);
    }

    private void poll(List<Integer> peers) {
        polls.values().removeIf(CompletableFuture::isDone);
        for (int peer : peers) {
            var _ =
                    polls.computeIfAbsent(
                            peer,
                            _ ->
                                    query.apply(peer)
                                            .thenAccept(result ->
                                                    result.accept(
                                                            response ->
                                                                    ofPeers.put(
                                                                            peer,
                                                                            response.notices()),
                                                            _ -> {})));
        }
        CompletableFuture.allOf(polls.values().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS)
                .join();
    }
}
