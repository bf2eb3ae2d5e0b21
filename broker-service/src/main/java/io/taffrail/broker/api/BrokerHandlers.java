package io.taffrail.broker.api;

import io.taffrail.broker.expiry.ExpiryLedger;
import io.taffrail.broker.hold.TopicHolds;
import io.taffrail.broker.logdirs.LogDirStore;
import io.taffrail.broker.partition.LastContacts;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.api.QueueHandlers;
import io.taffrail.broker.replication.ReplicationThrottle;
import io.taffrail.broker.storage.HeapLimits;
import io.taffrail.broker.storage.compact.CompactorActivity;
import io.taffrail.broker.storage.read.BatchExcerpts;
import io.taffrail.broker.tier.Tiering;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.api.AclHandler;
import io.taffrail.protocol.api.DescribeClientQuotasHandler;
import io.taffrail.protocol.api.DescribeClusterHandler;
import io.taffrail.protocol.api.DescribeConfigsHandler;
import io.taffrail.protocol.api.DescribeTopicPartitionsHandler;
import io.taffrail.protocol.api.DescribeUserScramCredentialsHandler;
import io.taffrail.protocol.api.FindCoordinatorHandler;
import io.taffrail.protocol.api.ForwardingHandler;
import io.taffrail.protocol.api.IdempotentProducerIdHandler;
import io.taffrail.protocol.api.IsolationCheck;
import io.taffrail.protocol.api.IsolationGuard;
import io.taffrail.protocol.api.ListConfigResourcesHandler;
import io.taffrail.protocol.api.MetadataHandler;
import io.taffrail.protocol.api.NoGroupsHandler;
import io.taffrail.protocol.api.NoTransactionsHandler;
import io.taffrail.protocol.api.NotCoordinatorHandler;
import io.taffrail.protocol.api.ProducerIdAllocator;
import io.taffrail.protocol.api.TopicCreation;
import io.taffrail.protocol.api.TransactionPartitions;
import io.taffrail.protocol.link.ControllerLink;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.RequestObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Creates the handlers of all APIs that a broker serves. */
public final class BrokerHandlers {

    private BrokerHandlers() {}

    /**
     * @param access the access rules in effect on this node
     * @param compactor supplies the compactor's statistics, or null before it exists
     * @param transactions the client for the transaction coordinators
     */
    public static List<ApiHandler> all(
            int nodeId,
            Partitions partitions,
            Queues queues,
            Tiering tiering,
            TopicHolds holds,
            LogDirStore store,
            ExpiryLedger expired,
            ReplicationThrottle throttle,
            ControllerLink link,
            IsolationCheck isolation,
            LastContacts contacts,
            Function<MetadataImage, EffectiveConfigs> configs,
            Supplier<AccessRules> access,
            Supplier<@Nullable CompactorActivity> compactor,
            TransactionPartitions transactions,
            RequestObserver requests,
            SharedPool sessionMemory,
            Clock clock,
            RandomGenerator random) {
        var handlers = new ArrayList<ApiHandler>();
        var rejections = new RecentRejections(clock);
        handlers.add(
                new ProduceHandler(
                        partitions,
                        link::image,
                        rejections,
                        new RejectedBatches(clock),
                        new ProducedTransactions(transactions::confirm)));
        handlers.add(new WriteTxnMarkersHandler(partitions, clock, rejections));
        handlers.add(new RejectedWritesHandler(rejections));
        handlers.add(new AppendIfHandler(partitions));
        var replicas = new ReadReplicas(nodeId, link::image, configs);
        var excerpts = new BatchExcerpts(HeapLimits.OF_PROCESS.excerptBytes());
        handlers.add(
                new FetchHandler(
                        partitions, replicas, excerpts, throttle, sessionMemory, clock, random));
        handlers.addAll(QueueHandlers.all(nodeId, queues, excerpts, sessionMemory));
        handlers.add(new ListOffsetsHandler(partitions));
        handlers.add(new OffsetForLeaderEpochHandler(partitions));
        handlers.add(new IdempotentProducerIdHandler(new ProducerIdAllocator(nodeId, link)));
        handlers.add(new DeleteRecordsHandler(partitions, link::image));
        handlers.add(new DescribeLogDirsHandler(store));
        handlers.add(new StrayLogsHandler(store, partitions));
        handlers.add(new DescribeProducersHandler(partitions));
        handlers.add(new BrokerCountersHandler(partitions, store::directories, clock));
        handlers.add(new ChangedTopicsHandler(partitions.traffic(), clock.nowMs()));
        handlers.add(new ExpiredOffsetsHandler(expired));
        handlers.add(new DiskActivitiesHandler(store, clock));
        handlers.add(new BrokerStatsHandler(partitions, requests));
        handlers.add(new BrokerCompactionHandler(partitions, Partition::compaction, compactor));
        handlers.add(new BrokerTieringHandler(partitions, tiering, clock));
        handlers.add(new HeldRecordsHandler(holds));
        handlers.add(new PartitionStatusHandler(partitions));
        handlers.add(new ExportMetadataHandler(link, configs));
        handlers.add(new ImportMetadataHandler(link));
        var creation = new TopicCreation(link);
        var isolated = new IsolatedLeaderships(nodeId, contacts, link);
        var lookup = new FindCoordinatorHandler(link::image, creation);
        handlers.add(new MetadataHandler(link::image, configs, creation, isolated::respond));
        handlers.add(
                new IsolationGuard(isolation)
                        .around(lookup, exchange -> isolated.findCoordinator(exchange, lookup)));
        handlers.add(new NoGroupsHandler());
        handlers.add(new NoTransactionsHandler());
        handlers.addAll(AclHandler.all(link, access));
        handlers.add(new DescribeUserScramCredentialsHandler(link::image));
        handlers.add(new DescribeClientQuotasHandler(link::image));
        handlers.addAll(NotCoordinatorHandler.all());
        handlers.add(new DescribeClusterHandler(link::image));
        handlers.add(new DescribeTopicPartitionsHandler(link::image));
        handlers.add(new DescribeConfigsHandler(nodeId, link::image, configs));
        handlers.add(new ListConfigResourcesHandler(link::image));
        handlers.addAll(ForwardingHandler.all(link));
        return handlers;
    }
}
