package io.taffrail.kernel.config;

import java.util.List;

/**
 * Broker settings of Kafka, and one of Confluent Server, that Taffrail accepts but does not need,
 * so that existing properties files and tools work unchanged. They are listed with their values and
 * marked as having no effect.
 */
final class IgnoredConfigs {

    /**
     * Each line has a name, type, default, and whether Kafka allows dynamic changes. A line that
     * starts with "because" gives the reason for the lines below it.
     */
    private static final String SETTINGS =
            """
            because buffers are sized from traffic and available memory.
            group.coordinator.cached.buffer.max.bytes INT 1048588 running
            offsets.load.buffer.size INT 5242880 start
            queued.max.requests INT 500 start
            replica.socket.receive.buffer.bytes INT 65536 start
            socket.listen.backlog.size INT 50 start
            socket.receive.buffer.bytes INT 102400 start
            socket.request.max.bytes INT 104857600 start
            socket.send.buffer.bytes INT 102400 start
            because log directories write their checkpoints automatically.
            log.dir.failure.timeout.ms LONG 30000 start
            log.flush.offset.checkpoint.interval.ms INT 60000 start
            log.flush.scheduler.interval.ms LONG 9223372036854775807 start
            log.flush.start.offset.checkpoint.interval.ms INT 60000 start
            because Taffrail's coordinator and sessions do not need it.
            controlled.shutdown.enable BOOLEAN true start
            group.consumer.assignment.interval.ms INT 1000 running
            group.consumer.max.assignment.interval.ms INT 15000 start
            group.consumer.min.assignment.interval.ms INT 0 start
            group.consumer.assignor.offload.enable BOOLEAN true start
            group.coordinator.append.linger.ms INT -1 start
            group.streams.assignment.interval.ms INT 1000 running
            group.streams.max.assignment.interval.ms INT 15000 start
            group.streams.min.assignment.interval.ms INT 0 start
            max.incremental.fetch.session.cache.slots INT 1000 start
            max.request.partition.size.limit INT 2000 start
            offsets.commit.timeout.ms INT 5000 start
            offsets.topic.compression.codec INT 0 start
            because brokers read the schema registry topic directly.
            confluent.schema.registry.url LIST - start
            because metrics are served over HTTP at /metrics.
            kafka.metrics.polling.interval.secs INT 10 start
            kafka.metrics.reporters LIST - start
            metric.reporters LIST org.apache.kafka.common.metrics.JmxReporter running
            metrics.num.samples INT 2 start
            metrics.recording.level STRING INFO start
            metrics.sample.window.ms LONG 30000 start
            because the controllers have their own settings, taffrail.controller.*.
            broker.heartbeat.interval.ms INT 2000 start
            controller.quorum.append.linger.ms INT 25 start
            controller.quorum.election.backoff.max.ms INT 1000 start
            controller.quorum.election.timeout.ms INT 1000 start
            controller.quorum.fetch.max.bytes INT 1048576 start
            controller.quorum.fetch.snapshot.max.bytes INT 1048576 start
            controller.quorum.fetch.timeout.ms INT 2000 start
            controller.quorum.request.timeout.ms INT 2000 start
            controller.quorum.retry.backoff.ms INT 20 start
            controller.socket.timeout.ms INT 30000 start
            initial.broker.registration.timeout.ms INT 60000 start
            metadata.log.max.record.bytes.between.snapshots LONG 20971520 start
            metadata.log.max.snapshot.interval.ms LONG 3600000 start
            metadata.log.segment.bytes INT 1073741824 start
            metadata.log.segment.ms LONG 604800000 start
            metadata.max.idle.interval.ms INT 500 start
            metadata.max.retention.bytes LONG 104857600 start
            metadata.max.retention.ms LONG 604800000 start
            because Taffrail sizes and retries requests between nodes automatically.
            replica.fetch.backoff.ms INT 1000 start
            replica.fetch.max.bytes INT 1048576 start
            replica.fetch.min.bytes INT 1 start
            replica.fetch.response.max.bytes INT 10485760 start
            replica.fetch.wait.max.ms INT 500 start
            replica.high.watermark.checkpoint.interval.ms LONG 5000 start
            replica.socket.timeout.ms INT 30000 start
            request.timeout.ms INT 30000 start
            socket.connection.setup.timeout.max.ms LONG 30000 start
            socket.connection.setup.timeout.ms LONG 10000 start
            because thread counts are derived from the number of CPUs.
            background.threads INT 10 running
            group.coordinator.background.threads INT 2 start
            group.coordinator.threads INT 4 start
            num.io.threads INT 8 running
            num.network.threads INT 3 running
            num.recovery.threads.per.data.dir INT 2 running
            num.replica.alter.log.dirs.threads INT 1 start
            num.replica.fetchers INT 1 running
            because this work is scheduled when it is due.
            group.consumer.regex.refresh.interval.ms INT 600000 start
            log.initial.task.delay.ms LONG 30000 start
            producer.id.expiration.check.interval.ms INT 600000 start
            server.max.startup.time.ms LONG 9223372036854775807 start
            unclean.leader.election.interval.ms LONG 300000 start
            because a certificate may be replaced by any other.
            ssl.allow.dn.changes BOOLEAN false start
            ssl.allow.san.changes BOOLEAN false start
            because nodes authenticate to each other with the node secret.
            sasl.mechanism.controller.protocol STRING GSSAPI start
            sasl.mechanism.inter.broker.protocol STRING GSSAPI start
            because token signing keys are fetched on demand.
            sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms LONG 10000 start
            sasl.oauthbearer.jwks.endpoint.retry.backoff.ms LONG 100 start
            because delayed requests are removed as soon as they complete.
            delete.records.purgatory.purge.interval.requests INT 1 start
            fetch.purgatory.purge.interval.requests INT 1000 start
            producer.purgatory.purge.interval.requests INT 1000 start
            """;

    private static final String REASON = "because ";

    private IgnoredConfigs() {}

    static void addTo(ConfigCatalogue.Builder catalogue) {
        String reason = "";
        for (String line : SETTINGS.lines().toList()) {
            if (line.startsWith(REASON)) {
                reason = line;
            } else {
                catalogue.with(key(line.split(" "), reason));
            }
        }
    }

    private static ConfigKey key(String[] fields, String reason) {
        return new ConfigKey(
                fields[0],
                ConfigType.valueOf(fields[1]),
                fields[2].equals("-") ? "" : fields[2],
                ConfigConstraint.any(),
                "Accepted for compatibility with Kafka; it has no effect, " + reason,
                List.of(),
                fields[3].equals("running")
                        ? ConfigUse.NONE_WHILE_RUNNING
                        : ConfigUse.NONE_AT_START);
    }
}
