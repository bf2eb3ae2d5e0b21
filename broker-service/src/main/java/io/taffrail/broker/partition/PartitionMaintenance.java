package io.taffrail.broker.partition;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.log.PartitionLog;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Time-based log maintenance: retention, segment rolling and deferred syncs. Confined to the
 * partition's loop.
 */
final class PartitionMaintenance {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionMaintenance.class);

    private final PartitionId id;
    private final PartitionPorts ports;
    private final LogOpening opening;
    private final Supplier<@Nullable PartitionLog> log;
    private final Opener opener;
    private final LogFlush flush;
    private final Supplier<@Nullable PartitionView> publish;

    interface Opener {
        PartitionLog open() throws IOException;

        /** Whether the log is being recovered. If so, the action runs afterwards. */
        boolean defers(Runnable retry);
    }

    private interface Work {
        void on(PartitionLog log) throws IOException;
    }

    /**
     * @param log supplies null until the log is opened
     * @param opener returns the log, opening it if necessary
     * @param publish publishes the current view to readers and returns it
     */
    PartitionMaintenance(
            PartitionId id,
            PartitionPorts ports,
            LogOpening opening,
            Supplier<@Nullable PartitionLog> log,
            Opener opener,
            LogFlush flush,
            Supplier<@Nullable PartitionView> publish) {
        this.id = id;
        this.ports = ports;
        this.opening = opening;
        this.log = log;
        this.opener = opener;
        this.flush = flush;
        this.publish = publish;
    }

    /**
     * Applies retention and routine cleanup. A closed log is opened if its files exceed the
     * retention limits.
     */
    void maintain(LogConfig config, long producerExpirationMs) {
        try {
            if (log.get() == null
                    && !ports.store().exceedsRetention(id, config, ports.clock().nowMs())) {
                return;
            }
            if (opener.defers(() -> maintain(config, producerExpirationMs))) {
                return;
            }
            opener.open();
        } catch (IOException e) {
            opening.rejection(e);
            return;
        }
        PartitionView now = publish.get();
        long highWatermark = now == null ? 0 : now.highWatermark();
        runIfOpen(opened ->
                opened.maintain(highWatermark, producerExpirationMs, ports.clock().nowMs()));
    }

    /** The cleanup that an open log needs more often than retention. */
    void tidy(long producerExpirationMs) {
        runIfOpen(opened -> opened.tidy(producerExpirationMs, ports.clock().nowMs()));
    }

    private void runIfOpen(Work work) {
        PartitionLog opened = log.get();
        if (opened == null) {
            return;
        }
        try {
            work.on(opened);
        } catch (IOException e) {
            LOG.error("log maintenance of {} failed", id, e);
        }
        afterChange();
    }

    /** Syncs the log and publishes a new view after segments were added or removed. */
    void afterChange() {
        PartitionLog opened = log.get();
        if (opened != null) {
            flush.syncNow(opened);
            var unused = publish.get();
        }
    }
}
