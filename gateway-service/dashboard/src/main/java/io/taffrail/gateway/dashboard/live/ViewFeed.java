package io.taffrail.gateway.dashboard.live;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.dashboard.Channel;
import io.taffrail.gateway.dashboard.Dashboard;
import io.taffrail.gateway.dashboard.Update;
import io.taffrail.kernel.fault.Rejection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A view for all of its viewers. It is built, compared and serialized once per refresh. A new
 * viewer gets the last state as a snapshot.
 */
final class ViewFeed implements LiveFeed {

    private static final Logger LOG = LoggerFactory.getLogger(ViewFeed.class);
    private static final JsonMapper JSON = JsonMapper.shared();

    /** After this many consecutive failures, viewers are notified that their data is stale. */
    private static final int FAILURES_UNTIL_STALE = 3;

    private final Channel channel;
    private final CallerAccess caller;
    private final Dashboard dashboard;
    private final AtomicBoolean isRefreshing = new AtomicBoolean();

    // Guarded by this.
    private final Map<Viewer, Boolean> viewers = new LinkedHashMap<>();
    private @Nullable JsonNode newest;
    private int failures;
    private byte @Nullable [] staleNotice;

    /**
     * @param caller the permissions with which the view is built for all viewers
     */
    ViewFeed(Channel channel, CallerAccess caller, Dashboard dashboard) {
        this.channel = channel;
        this.caller = caller;
        this.dashboard = dashboard;
    }

    @Override
    public synchronized void join(Viewer viewer) {
        JsonNode known = newest;
        viewers.put(viewer, known != null);
        if (known != null) {
            viewer.update("snapshot", JSON.writeValueAsBytes(known));
            if (staleNotice != null) {
                viewer.update("stale", staleNotice);
            }
        }
    }

    @Override
    public synchronized void leave(Viewer viewer) {
        viewers.remove(viewer);
    }

    @Override
    public synchronized boolean isUnwatched() {
        return viewers.isEmpty();
    }

    @Override
    public void refresh() {
        if (isRefreshing.compareAndSet(false, true)) {
            Thread.ofVirtual().name("live").start(this::build);
        }
    }

    private void build() {
        try {
            dashboard
                    .view(channel, caller)
                    .whenCompleteAsync((response, failure) -> {
                        try {
                            onResult(response, failure);
                        } finally {
                            isRefreshing.set(false);
                        }
                    });
        } catch (RuntimeException failure) {
            isRefreshing.set(false);
            onResult(null, failure);
        }
    }

    private synchronized void onResult(
            @Nullable CallResult<?> response, @Nullable Throwable failure) {
        switch (response) {
            case null -> {
                LOG.error("building the view failed for {}", channel, failure);
                countFailure("internal error in the gateway; see its log");
            }
            case CallResult.Success<?> given -> publish(JSON.valueToTree(given.value()));
            case CallResult.Failure<?> rejected -> reject(rejected.rejected());
        }
    }

    private void countFailure(String detail) {
        if (newest == null || ++failures != FAILURES_UNTIL_STALE) {
            return;
        }
        byte[] notice = JSON.writeValueAsBytes(Map.of("detail", detail));
        staleNotice = notice;
        viewers.keySet().forEach(viewer -> viewer.update("stale", notice));
    }

    private void publish(JsonNode now) {
        if (staleNotice != null) {
            // A snapshot signals to viewers that their data is current again.
            viewers.replaceAll((_, _) -> false);
            staleNotice = null;
        }
        failures = 0;
        JsonNode before = newest;
        newest = now;
        List<Update> updates = before == null ? List.of() : Update.between(channel, before, now);
        byte[] whole = null;
        for (Update update : updates) {
            byte[] json = JSON.writeValueAsBytes(update.data());
            viewers.forEach((viewer, hasSeen) -> {
                if (hasSeen) {
                    viewer.update(update.type(), json);
                }
            });
        }
        for (Map.Entry<Viewer, Boolean> entry : viewers.entrySet()) {
            if (!entry.getValue()) {
                whole = whole == null ? JSON.writeValueAsBytes(now) : whole;
                entry.getKey().update("snapshot", whole);
                entry.setValue(true);
            }
        }
    }

    /**
     * Keeps viewers that have a snapshot, unless the resource was deleted or their permission
     * revoked.
     */
    private void reject(Rejection why) {
        boolean isGone =
                switch (why.reason()) {
                    case UNKNOWN_TOPIC_OR_PARTITION,
                            GROUP_ID_NOT_FOUND,
                            TOPIC_AUTHORIZATION_FAILED,
                            GROUP_AUTHORIZATION_FAILED,
                            SASL_AUTHENTICATION_FAILED ->
                            true;
                    default -> false;
                };
        List<Viewer> ended = new ArrayList<>();
        viewers.forEach((viewer, hasSeen) -> {
            if (isGone || !hasSeen) {
                ended.add(viewer);
            }
        });
        if (isGone) {
            newest = null;
        }
        ended.forEach(viewer -> {
            viewers.remove(viewer);
            viewer.end(why);
        });
        countFailure(why.message());
    }
}
