package io.taffrail.gateway.app;

import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.consume.OpenStreams;
import io.taffrail.gateway.consume.PullConsumers;
import io.taffrail.gateway.dashboard.Dashboard;
import io.taffrail.gateway.dashboard.live.LiveFeeds;
import io.taffrail.gateway.lag.LagRounds;
import io.taffrail.gateway.lag.LagWatch;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.gateway.table.Tables;
import io.taffrail.gateway.ws.OpenSockets;
import io.taffrail.kernel.runtime.Loop;
import java.util.List;

/** Runs the gateway's periodic tasks once a second, and shuts its streams down gracefully. */
public final class GatewayNode implements AutoCloseable {

    private static final int TICK_MS = 1000;
    private static final long LEAVE_MS_MAX = 2_000;

    private final OpenSockets sockets;
    private final PullConsumers pulls;
    private final OpenStreams streams;
    private final Tables tables;
    private final Loop timers;
    private final List<Runnable> periodicTasks;
    private volatile boolean isClosed;

    GatewayNode(
            OpenSockets sockets,
            Subscriptions subscriptions,
            PullConsumers pulls,
            BodyReader bodies,
            LagRounds lagRounds,
            LagWatch lagWatch,
            Dashboard dashboard,
            LiveFeeds liveFeeds,
            OpenStreams streams,
            Tables tables,
            GatewayTime time) {
        this.sockets = sockets;
        this.pulls = pulls;
        this.streams = streams;
        this.tables = tables;
        this.timers = time.timers();
        this.periodicTasks =
                List.of(
                        sockets::tick,
                        subscriptions.fetches()::tick,
                        tables::tick,
                        pulls::tick,
                        bodies::tick,
                        lagRounds::tick,
                        lagWatch::tick,
                        dashboard::tick,
                        liveFeeds::tick);
    }

    /** Starts the periodic tasks. */
    public void start() {
        timers.schedule(TICK_MS, this::tick);
    }

    private void tick() {
        if (!isClosed) {
            periodicTasks.forEach(Runnable::run);
            timers.schedule(TICK_MS, this::tick);
        }
    }

    /**
     * Closes WebSockets with a reason, and makes every stream commit and leave its group. Blocks
     * until that is done, for at most a few seconds.
     */
    public void closeStreams() {
        streams.announceEnd();
        sockets.closeAll();
        pulls.close();
        streams.endAll(LEAVE_MS_MAX);
        tables.close();
    }

    /** Closes any remaining streams and stops the timers. */
    @Override
    public void close() {
        isClosed = true;
        closeStreams();
        timers.close();
    }
}
