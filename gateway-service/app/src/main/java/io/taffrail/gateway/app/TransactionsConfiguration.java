package io.taffrail.gateway.app;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.taffrail.gateway.app.RecordsConfiguration.RecordsIn;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.KeyedWrites;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.gateway.idempotency.ClaimPorts;
import io.taffrail.gateway.idempotency.IdempotencyPartitions;
import io.taffrail.gateway.idempotency.IdempotentWrites;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.rest.write.KeyedSender;
import io.taffrail.gateway.rest.write.TransactionsServlet;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.gateway.transaction.AtomicWriteValidator;
import io.taffrail.gateway.transaction.TransactionLimits;
import io.taffrail.gateway.transaction.TransactionPool;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.metrics.Buckets;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures transactional and idempotent HTTP writes. */
@Configuration(proxyBeanMethods = false)
class TransactionsConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionsConfiguration.class);
    private static final int MAILBOX_LIMIT = 100_000;

    /** The thread that runs all transactions of this gateway's clients. */
    record AtomicWritesLoop(ThreadLoop loop) implements AutoCloseable {
        @Override
        public void close() {
            loop.close();
        }
    }

    @Bean
    AtomicWritesLoop atomicWritesLoop(GatewayTime time) {
        return new AtomicWritesLoop(
                new ThreadLoop(
                        "atomic-writes",
                        MAILBOX_LIMIT,
                        time.clock(),
                        failure -> LOG.error("a transaction task failed", failure)));
    }

    @Bean
    TransactionPorts transactionPorts(
            GatewayConfig config,
            Transactions transactions,
            TopicDirectory topics,
            AtomicWritesLoop loop,
            GatewayTime time,
            MeterRegistry meters) {
        Timer committed =
                Timer.builder("taffrail.http.transaction")
                        .description("Transactions committed for HTTP clients")
                        .serviceLevelObjectives(Buckets.REQUESTS)
                        .register(meters);
        return new TransactionPorts(
                transactions,
                loop.loop(),
                time.clock(),
                new TransactionLimits(
                        config.producer().bufferBytes(),
                        config.producer().requestTimeoutMs(),
                        config.producer().deliveryTimeoutMs()),
                topics::recordBytesMax,
                topics::isUnwritable,
                ns -> committed.record(ns, TimeUnit.NANOSECONDS));
    }

    @Bean
    AtomicWriteValidator admission(
            TopicDirectory topics, BatchingProducer producer, GatewayTime time) {
        return new AtomicWriteValidator(topics, producer, time.clock());
    }

    @Bean
    TransactionPool transactionPool(GatewayConfig config, TransactionPorts ports) {
        return new TransactionPool(ports, config.nodeId());
    }

    /** The idempotency keys that this gateway holds. */
    @Bean
    IdempotencyPartitions keyPartitions(
            GatewayConfig config,
            ClusterMetadata metadata,
            PartitionReader reader,
            PartitionWriter writer,
            ConditionalWriter conditionalWriter,
            ClusterAdmin admin,
            TopicDirectory topics,
            TransactionPorts ports,
            MeterRegistry meters) {
        var partitions =
                new IdempotencyPartitions(
                        ports,
                        new ClaimPorts(
                                reader,
                                writer,
                                conditionalWriter,
                                admin::newProducerId,
                                metadata::image),
                        config.nodeId(),
                        () ->
                                topics.configs()
                                        .topicLong(
                                                IdempotencyTopic.NAME, TopicConfigs.RETENTION_MS),
                        config.keySpace());
        Gauge.builder("taffrail.idempotency.keys", partitions, IdempotencyPartitions::keyCount)
                .description("Idempotency keys held by this gateway")
                .register(meters);
        Gauge.builder("taffrail.idempotency.memory", partitions, IdempotencyPartitions::keyBytes)
                .description("Memory used by idempotency keys")
                .baseUnit("bytes")
                .register(meters);
        Gauge.builder(
                        "taffrail.idempotency.memory.max",
                        partitions,
                        IdempotencyPartitions::keyBytesMax)
                .description("Memory limit for idempotency keys")
                .baseUnit("bytes")
                .register(meters);
        metadata.listen(partitions::follow);
        return partitions;
    }

    @Bean
    KeyedSender keyedSender(
            GatewayConfig config,
            ClusterMetadata metadata,
            ClusterAdmin admin,
            TransactionPorts ports,
            IdempotencyPartitions own,
            KeyedWrites others,
            TopicDirectory topics,
            RecordsIn recordsIn,
            MeterRegistry meters) {
        Counter repeated =
                Counter.builder("taffrail.http.repeated")
                        .description(
                                "Requests replayed because their idempotency key was already used")
                        .register(meters);
        var writes = new IdempotentWrites(ports, metadata, admin, own, others, config.nodeId());
        return new KeyedSender(topics, writes, recordsIn.counter()::increment, repeated::increment);
    }

    @Bean
    ServletRegistrationBean<TransactionsServlet> transactionsServlet(
            WritePipeline pipeline, GatewayTime time) {
        return new ServletRegistrationBean<>(
                new TransactionsServlet(pipeline, time.clock()), "/transactions");
    }
}
