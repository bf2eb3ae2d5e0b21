package io.taffrail.gateway.dashboard.live;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.dashboard.Channel;
import io.taffrail.gateway.dashboard.Dashboard;
import io.taffrail.gateway.dashboard.ViewPermissions;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** One feed for each view that at least one socket subscribes to, refreshed once a second. */
public final class LiveFeeds {

    /**
     * The limit on distinct views per gateway. Each keeps its last state: 1 MB for the largest page
     * of topics, 8 MB for a topic of 10,000 partitions.
     */
    static final int FEEDS_MAX = 200;

    /** A page considers the connection lost after two missed heartbeats. */
    static final int BEAT_MS = 1_000;

    private final Dashboard dashboard;
    private final Clock clock;
    private final Map<View, LiveFeed> feeds = new HashMap<>();
    private final Set<LiveSession> sessions = ConcurrentHashMap.newKeySet();
    private final AtomicLong waitingBytes = new AtomicLong();

    /**
     * A view as one caller sees it.
     *
     * @param viewer null if all authorized callers see the same content
     */
    record View(Channel channel, @Nullable Caller viewer) {

        static View of(Channel channel, CallerAccess caller) {
            boolean isSame = !ViewPermissions.isPersonal(channel) || caller.now().isUnlimited();
            return new View(channel, isSame ? null : caller.caller());
        }
    }

    public LiveFeeds(Dashboard dashboard, Clock clock) {
        this.dashboard = dashboard;
        this.clock = clock;
    }

    /** The total bytes queued for all clients. */
    AtomicLong waitingBytes() {
        return waitingBytes;
    }

    void opened(LiveSession session) {
        sessions.add(session);
    }

    void closed(LiveSession session) {
        sessions.remove(session);
    }

    /**
     * Subscribes a viewer. Rejects it immediately if it lacks the permission, or at the limit of
     * views.
     */
    void join(View view, CallerAccess caller, LiveFeed.Viewer viewer) {
        Rejection rejection = ViewPermissions.denial(view.channel(), caller);
        if (rejection != null) {
            viewer.end(rejection);
            return;
        }
        LiveFeed feed;
        boolean isNew;
        synchronized (feeds) {
            LiveFeed known = feeds.get(view);
            isNew = known == null;
            if (isNew && feeds.size() >= FEEDS_MAX) {
                viewer.end(
                        new Rejection(
                                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                                "this gateway has reached its limit of "
                                        + FEEDS_MAX
                                        + " open views: use another gateway, or retry later"));
                return;
            }
            feed = known == null ? feed(view, caller) : known;
            feeds.put(view, feed);
            // Under the lock, because a tick would remove a feed without viewers.
            feed.join(viewer);
        }
        if (isNew) {
            feed.refresh();
        }
    }

    private LiveFeed feed(View view, CallerAccess caller) {
        return view.channel() instanceof Channel.Series series
                ? new SeriesFeed(series, dashboard)
                : new ViewFeed(
                        view.channel(),
                        view.viewer() == null ? CallerAccess.unlimited() : caller.lasting(),
                        dashboard);
    }

    void leave(View view, LiveFeed.Viewer viewer) {
        synchronized (feeds) {
            LiveFeed feed = feeds.get(view);
            if (feed != null) {
                feed.leave(viewer);
            }
        }
    }

    /** Called once a second by one thread; never blocks. */
    public void tick() {
        List<LiveFeed> watched;
        synchronized (feeds) {
            feeds.values().removeIf(LiveFeed::isUnwatched);
            watched = List.copyOf(feeds.values());
        }
        watched.forEach(LiveFeed::refresh);
        long nowMs = clock.nowMs();
        sessions.forEach(session -> session.beat(nowMs));
    }
}
