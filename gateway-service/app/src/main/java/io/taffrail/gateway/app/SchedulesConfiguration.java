package io.taffrail.gateway.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.rest.schedule.ScheduleEndpoint;
import io.taffrail.gateway.schedule.SchedulePorts;
import io.taffrail.gateway.schedule.ScheduleStatus;
import io.taffrail.gateway.schedule.Schedules;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.metrics.Buckets;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Delayed delivery, its HTTP API and its metrics. */
@Configuration(proxyBeanMethods = false)
class SchedulesConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(SchedulesConfiguration.class);
    private static final int MAILBOX_LIMIT = 10_000;

    /** The thread of all schedules, which starts with the first. Loading one keeps it busy. */
    static final class SchedulesLoop implements AutoCloseable {
        private final Clock clock;
        private @Nullable ThreadLoop loop;
        private boolean isClosed;

        SchedulesLoop(Clock clock) {
            this.clock = clock;
        }

        synchronized Loop start() {
            loop =
                    new ThreadLoop(
                            "schedules",
                            MAILBOX_LIMIT,
                            clock,
                            failure -> LOG.error("a task of a schedule failed", failure));
            if (isClosed) {
                loop.close();
            }
            return loop;
        }

        @Override
        public synchronized void close() {
            isClosed = true;
            if (loop != null) {
                loop.close();
            }
        }
    }

    @Bean
    SchedulesLoop schedulesLoop(GatewayTime time) {
        return new SchedulesLoop(time.clock());
    }

    @Bean
    Schedules schedules(
            GatewayConfig config,
            ClusterMetadata metadata,
            ClusterAdmin admin,
            PartitionReader reader,
            TopicDirectory topics,
            TransactionPorts shared,
            SchedulesLoop loop,
            MeterRegistry meters) {
        Timer lateness =
                Timer.builder("taffrail.schedule.delivery")
                        .description("How long after their time scheduled records were delivered")
                        .serviceLevelObjectives(Buckets.REQUESTS)
                        .register(meters);
        var schedules =
                new Schedules(
                        config.nodeId(),
                        () ->
                                new SchedulePorts(
                                        new TransactionPorts(
                                                shared.transactions(),
                                                loop.start(),
                                                shared.clock(),
                                                shared.limits(),
                                                shared.batchBytesMax(),
                                                shared.isUnwritable(),
                                                _ -> {}),
                                        reader,
                                        topics,
                                        admin,
                                        lateMs -> lateness.record(lateMs, TimeUnit.MILLISECONDS)),
                        config.tableSpace());
        Map.<String, ToLongFunction<ScheduleStatus>>of(
                        "pending",
                        ScheduleStatus::pending,
                        "overdue",
                        ScheduleStatus::overdue,
                        "failed",
                        ScheduleStatus::failed)
                .forEach((state, count) ->
                        Gauge.builder(
                                        "taffrail.schedule.records",
                                        schedules,
                                        each -> each.statuses().stream().mapToLong(count).sum())
                                .description("Records in the schedules that this gateway owns")
                                .tag("state", state)
                                .register(meters));
        Gauge.builder(
                        "taffrail.schedule.unread",
                        schedules,
                        each ->
                                each.statuses().stream()
                                        .filter(status -> !status.isLoaded())
                                        .count())
                .description("Schedules that this gateway owns, and has not read to their end")
                .register(meters);
        Gauge.builder("taffrail.schedule.index", schedules, Schedules::indexBytes)
                .description("Memory and files used by the indexes of schedules")
                .baseUnit("bytes")
                .register(meters);
        metadata.listen(schedules::follow);
        return schedules;
    }

    @Bean
    ScheduleEndpoint scheduleEndpoint(
            Schedules schedules,
            ClusterMetadata metadata,
            PartitionReader reader,
            PeerClient peers,
            BodyReader bodies,
            KnownSchemas schemas) {
        return new ScheduleEndpoint(schedules, metadata, reader, peers, bodies.memory(), schemas);
    }
}
