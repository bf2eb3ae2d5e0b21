package io.taffrail.broker;

import io.taffrail.broker.hold.TopicHolds;
import io.taffrail.broker.logdirs.HungDisks;
import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.partition.LastContacts;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PauseDetector;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.disk.DiskProbe;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.link.ControllerLink;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The broker's periodic tasks: detecting process pauses, hung disks, lost leadership and lagging
 * followers, and time-based log maintenance. All except checkpointing run on the link's loop.
 */
final class PeriodicTasks {

    /** The interval between checks for a process pause. */
    static final long TICK_MS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);

    /** As in Kafka, the first retention check is delayed until startup is over. */
    private static final long FIRST_RETENTION_MS = 30_000;

    private static final long SPACE_CHECK_MS = 500;

    private final Loop loop;
    private final Loop checkpointLoop;
    private final ControllerLink link;
    private final PauseDetector pauseDetector;
    private final LastContacts contacts;
    private final HungDisks hungDisks;
    private final Runnable whileHung;
    private final List<Loop> partitionLoops;
    private final Partitions partitions;
    private final TopicHolds holds;
    private final LogDirStore logs;
    private final Supplier<Settings> settings;
    private final long maintenanceMs;
    private final long eraseMs;
    private int pausesLogged;
    private long sinceRetentionMs;
    private boolean hasRunRetention;

    /**
     * The broker settings that these tasks use, from the latest image.
     *
     * @param replicaLagMaxMs {@code replica.lag.time.max.ms}
     * @param retentionCheckMs {@code log.retention.check.interval.ms}
     * @param producerExpirationMs {@code producer.id.expiration.ms}
     * @param tierIntervalMs {@code remote.log.manager.task.interval.ms}
     * @param uploadBytesPerSecond {@code remote.log.manager.copy.max.bytes.per.second}
     * @param downloadBytesPerSecond {@code remote.log.manager.fetch.max.bytes.per.second}
     */
    record Settings(
            long replicaLagMaxMs,
            long retentionCheckMs,
            long producerExpirationMs,
            long tierIntervalMs,
            long uploadBytesPerSecond,
            long downloadBytesPerSecond) {

        static Settings of(EffectiveConfigs configs) {
            return new Settings(
                    configs.brokerLong(BrokerConfigs.REPLICA_LAG_TIME_MAX_MS),
                    configs.brokerLong(BrokerConfigs.LOG_RETENTION_CHECK_INTERVAL_MS),
                    configs.brokerLong(BrokerConfigs.PRODUCER_ID_EXPIRATION_MS),
                    configs.brokerLong(TierConfigs.TASK_INTERVAL_MS),
                    configs.brokerLong(TierConfigs.COPY_BYTES_PER_SECOND),
                    configs.brokerLong(TierConfigs.FETCH_BYTES_PER_SECOND));
        }
    }

    PeriodicTasks(
            BrokerLoops loops,
            ControllerLink link,
            PauseDetector pauseDetector,
            LastContacts contacts,
            HungDisks hungDisks,
            Runnable whileHung,
            Partitions partitions,
            TopicHolds holds,
            LogDirStore logs,
            Supplier<Settings> settings,
            long maintenanceMs,
            long eraseMs) {
        this.loop = loops.link();
        this.checkpointLoop = loops.checkpoints();
        this.link = link;
        this.pauseDetector = pauseDetector;
        this.contacts = contacts;
        this.hungDisks = hungDisks;
        this.whileHung = whileHung;
        this.partitionLoops = loops.partitions();
        this.partitions = partitions;
        this.holds = holds;
        this.logs = logs;
        this.settings = settings;
        this.maintenanceMs = maintenanceMs;
        this.eraseMs = eraseMs;
    }

    /** Starts all tasks; they stop with their loop. Thread-safe. */
    void begin() {
        link.listen(this::followSessionTimeout);
        loop.schedule(maintenanceMs, this::maintain);
        scheduleRetention();
        scheduleIsrCheck();
        loop.execute(this::beginLivenessChecks);
        loop.execute(this::checkDisks);
        checkpointLoop.execute(() -> repeat(logs::refreshSpace, SPACE_CHECK_MS));
        checkpointLoop.execute(this::erase);
    }

    private void followSessionTimeout(MetadataImage image) {
        pauseDetector.setPauseLimit(LeadershipTimeouts.pauseLimitMs(image));
        contacts.follow(LeadershipTimeouts.deposedLeader(image));
    }

    private void repeat(Runnable task, long intervalMs) {
        task.run();
        checkpointLoop.schedule(intervalMs, () -> repeat(task, intervalMs));
    }

    private void erase() {
        checkpointLoop.schedule(logs.eraseDeleted() ? 0 : eraseMs, this::erase);
    }

    /** A slow start looks like a pause, and is confirmed like one, but needs no warning. */
    private void beginLivenessChecks() {
        pauseDetector.tick();
        pausesLogged = pauseDetector.pauseCount();
        checkLiveness();
    }

    private void checkLiveness() {
        if (contacts.tick()) {
            partitions.checkDoubts();
        }
        if (pauseDetector.tick()) {
            int asOf = pauseDetector.pauseCount();
            if (asOf != pausesLogged) {
                pausesLogged = asOf;
                LOG.warn(
                        "this broker was paused: writes are not acknowledged until it has confirmed the partition leaders");
            }
            link.refresh()
                    .thenAccept(known -> {
                        if (known) {
                            pauseDetector.confirm(partitionLoops, asOf);
                        }
                    });
        }
        loop.schedule(TICK_MS, this::checkLiveness);
    }

    private void checkDisks() {
        hungDisks.tick(link.image(), logs.onlineDirectories(), settings.get().replicaLagMaxMs());
        if (hungDisks.isHung()) {
            whileHung.run();
        }
        loop.schedule(DiskProbe.TICK_MS, this::checkDisks);
    }

    private void scheduleIsrCheck() {
        loop.schedule(
                Math.max(1, settings.get().replicaLagMaxMs() / 2),
                () -> {
                    partitions.checkIsrs();
                    scheduleIsrCheck();
                });
    }

    /** Waits in steps, so that a new interval takes effect before the old one has elapsed. */
    private void scheduleRetention() {
        long intervalMs = settings.get().retentionCheckMs();
        long waitMs = hasRunRetention ? intervalMs : Math.min(intervalMs, FIRST_RETENTION_MS);
        long stepMs = Math.clamp(waitMs - sinceRetentionMs, 1, maintenanceMs);
        loop.schedule(
                stepMs,
                () -> {
                    sinceRetentionMs += stepMs;
                    if (sinceRetentionMs >= waitMs || logs.isSpaceScarce()) {
                        sinceRetentionMs = 0;
                        hasRunRetention = true;
                        partitions.maintain(settings.get().producerExpirationMs());
                        holds.check(settings.get().producerExpirationMs());
                    }
                    scheduleRetention();
                });
    }

    private void maintain() {
        partitions.tidy(settings.get().producerExpirationMs());
        checkpointLoop.execute(() -> {
            logs.checkpoint(partitions::highWatermark);
            loop.schedule(maintenanceMs, this::maintain);
        });
    }
}
