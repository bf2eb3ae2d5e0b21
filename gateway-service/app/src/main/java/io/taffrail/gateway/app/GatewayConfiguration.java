package io.taffrail.gateway.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.gateway.admin.RepairWatch;
import io.taffrail.gateway.alerts.LocalNotices;
import io.taffrail.gateway.api.GatewayListener;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterHistory;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.KeyedWrites;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.clusterclient.kafka.LinkedCluster;
import io.taffrail.gateway.clusterclient.kafka.WirePartitions;
import io.taffrail.gateway.coordinator.CoordinatorPorts;
import io.taffrail.gateway.coordinator.api.CoordinatorHandlers;
import io.taffrail.gateway.coordinator.api.GroupCoordinator;
import io.taffrail.gateway.coordinator.api.IdleOffsetSweep;
import io.taffrail.gateway.coordinator.api.QueueLoader;
import io.taffrail.gateway.coordinator.api.ShareGroupExpiry;
import io.taffrail.gateway.coordinator.api.TransactionCoordinator;
import io.taffrail.gateway.idempotency.IdempotencyPartitions;
import io.taffrail.gateway.idempotency.api.KeyedWriteHandler;
import io.taffrail.gateway.lag.GroupLags;
import io.taffrail.gateway.lag.MeasuredBacklogs;
import io.taffrail.kernel.config.NodeAccess;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.OwnProcess;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.metrics.Build;
import io.taffrail.metrics.RequestMeters;
import io.taffrail.protocol.client.ControllerAddresses;
import io.taffrail.protocol.client.OwnListener;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.NodeTrust;
import io.taffrail.protocol.security.ServedCertificates;
import io.taffrail.protocol.server.SharedListener;
import io.taffrail.service.SecurityConfiguration;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** The beans of a gateway. A process that embeds a gateway imports this class. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(GatewayProperties.class)
@Import({
    GatewayWebConfiguration.class,
    SecurityConfiguration.class,
    AlertsLifecycle.class,
    UnreadLifecycle.class
})
public class GatewayConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(GatewayConfiguration.class);
    private static final int MAILBOX_LIMIT = 100_000;
    private static final String SERVICE = "gateway";

    /** The access rules, from this gateway's settings and the metadata. */
    @Bean
    NodeAccess nodeAccess(GatewayProperties properties) {
        return new NodeAccess(properties.brokerProperties());
    }

    @Bean(destroyMethod = "")
    LinkedCluster linkedCluster(
            GatewayProperties properties,
            NodeSecurity gatewaySecurity,
            NodeAccess access,
            ObjectProvider<OwnListener> inThisProcess,
            MeterRegistry meters) {
        OwnListener own = inThisProcess.getIfAvailable(() -> OwnListener.NONE);
        var cluster = new LinkedCluster(properties.nodeId(), gatewaySecurity, own, access);
        cluster.listen(access::follow);
        Build.register(meters, SERVICE, properties.nodeId());
        Gauge.builder("taffrail.metadata.applied.index", cluster, c -> c.image().appliedIndex())
                .description("Index of the last metadata log entry applied by this role")
                .tag("service", SERVICE)
                .register(meters);
        return cluster;
    }

    /** The security of the gateway's connections to other nodes, and of its own listener. */
    @Bean
    NodeSecurity gatewaySecurity(
            GatewayProperties properties,
            NodeTrust trust,
            ObjectProvider<LinkedCluster> cluster,
            ServedCertificates served) {
        return new NodeSecurity(
                properties.brokerProperties(),
                trust,
                Clock.system(),
                () -> cluster.getObject().image(),
                served);
    }

    @Bean
    NodeCertificates nodeCertificates(
            GatewayProperties properties,
            ServedCertificates served,
            LinkedCluster cluster,
            NodeSecurity gatewaySecurity) {
        return new NodeCertificates(
                properties.nodeId(), served, cluster, gatewaySecurity, Clock.system());
    }

    @Bean
    WirePartitions partitions(LinkedCluster cluster) {
        return cluster.partitions();
    }

    @Bean
    ClusterAdmin clusterAdmin(LinkedCluster cluster) {
        return cluster.admin();
    }

    @Bean
    ClusterOperations clusterOperations(LinkedCluster cluster) {
        return cluster.operations();
    }

    @Bean
    GroupCalls groupCalls(LinkedCluster cluster) {
        return cluster.groups();
    }

    @Bean
    GroupAdmin groupDirectory(LinkedCluster cluster) {
        return cluster.groupDirectory();
    }

    @Bean
    TransactionDirectory transactionDirectory(LinkedCluster cluster) {
        return cluster.transactionDirectory();
    }

    @Bean
    BrokerProbe brokerProbe(LinkedCluster cluster) {
        return cluster.brokerProbe();
    }

    @Bean
    ClusterHistory clusterHistory(LinkedCluster cluster) {
        return cluster.history();
    }

    @Bean
    Transactions transactions(LinkedCluster cluster) {
        return cluster.transactions();
    }

    @Bean
    WorkQueue.Directory workQueues(LinkedCluster cluster) {
        return cluster.queues();
    }

    @Bean
    KeyedWrites keyedWrites(LinkedCluster cluster) {
        return cluster.keyedWrites();
    }

    @Bean
    GatewayConfig gatewayConfig(
            GatewayProperties properties, Environment environment, NodeTrust trust) {
        return properties.config(boundHost(environment), trust.isTransition());
    }

    @Bean
    GatewayTime gatewayTime() {
        Clock clock = Clock.system();
        var timers = new ThreadLoop("gateway", MAILBOX_LIMIT, clock, GatewayConfiguration::log);
        return new GatewayTime(clock, timers, new Random(new SecureRandom().nextLong()));
    }

    /**
     * The listener for Kafka clients. It is shared with the broker if there is one in this process.
     */
    @Bean(destroyMethod = "")
    GatewayListener kafkaListener(
            GatewayProperties properties,
            LinkedCluster cluster,
            NodeAccess access,
            GroupCoordinator groups,
            TransactionCoordinator transactions,
            IdempotencyPartitions idempotencyKeys,
            LocalNotices notices,
            ObjectProvider<SharedListener> inThisProcess,
            MeterRegistry meters,
            Environment environment,
            NodeSecurity gatewaySecurity) {
        var coordinators =
                new ArrayList<>(
                        CoordinatorHandlers.of(
                                groups,
                                cluster::image,
                                cluster.partitions(),
                                cluster.queueLeaders(),
                                cluster::createTopics));
        coordinators.addAll(
                CoordinatorHandlers.ofTransactions(
                        transactions,
                        groups,
                        cluster.transactionPartitions(),
                        cluster::image,
                        cluster.admin()::newProducerId,
                        cluster::createInternalTopic,
                        Clock.system()));
        coordinators.add(new KeyedWriteHandler(idempotencyKeys));
        coordinators.add(notices);
        return new GatewayListener(
                properties.kafkaListener(boundHost(environment)),
                coordinators,
                inThisProcess.getIfAvailable(),
                access,
                Clock.system(),
                new RequestMeters(meters, SERVICE),
                gatewaySecurity);
    }

    /** Coordinates the consumer groups that the controller assigns to this gateway. */
    @Bean(destroyMethod = "")
    GroupCoordinator groupCoordinator(GatewayProperties properties, LinkedCluster cluster) {
        var coordinator =
                new GroupCoordinator(
                        coordinatorPorts("coordinators", properties, cluster),
                        properties.brokerProperties());
        cluster.listen(coordinator::follow);
        cluster.listen(new QueueLoader(coordinator, cluster.queueLeaders())::follow);
        new ShareGroupExpiry(coordinator, coordinator::settings, cluster::image, cluster.admin())
                .start();
        return coordinator;
    }

    /** Expires the offsets of abandoned groups. */
    @Bean(initMethod = "start")
    IdleOffsetSweep idleOffsetSweep(
            GroupCoordinator groups, GroupLags lags, LinkedCluster cluster) {
        return new IdleOffsetSweep(
                groups,
                groups::settings,
                new MeasuredBacklogs(lags, cluster.partitions()),
                Clock.system()::stopwatchMs);
    }

    /** Coordinates the transactional ids that the controller assigns to this gateway. */
    @Bean(destroyMethod = "")
    TransactionCoordinator transactionCoordinator(
            GatewayProperties properties, LinkedCluster cluster) {
        var coordinator =
                new TransactionCoordinator(
                        coordinatorPorts("transactions", properties, cluster),
                        cluster.markers(),
                        properties.brokerProperties());
        cluster.listen(coordinator::follow);
        return coordinator;
    }

    private static CoordinatorPorts coordinatorPorts(
            String thread, GatewayProperties properties, LinkedCluster cluster) {
        Clock clock = Clock.system();
        return new CoordinatorPorts(
                properties.nodeId(),
                cluster::nodeEpoch,
                cluster::image,
                cluster.partitions(),
                cluster.partitions(),
                cluster.admin()::newProducerId,
                clock,
                new ThreadLoop(thread, MAILBOX_LIMIT, clock, GatewayConfiguration::halt),
                new SecureRandom(),
                NodeMemory.OF_PROCESS.pool(NodeMemory.Use.COORDINATOR_STATE));
    }

    @Bean
    GatewayLifecycle gatewayLifecycle(
            GatewayProperties properties,
            GatewayNode node,
            LinkedCluster cluster,
            GatewayListener listener,
            GroupCoordinator groups,
            TransactionCoordinator transactions,
            ObjectProvider<ControllerAddresses> inThisProcess,
            Environment environment) {
        return new GatewayLifecycle(
                properties,
                node,
                cluster,
                listener,
                () -> {
                    groups.close();
                    transactions.close();
                },
                inThisProcess,
                environment);
    }

    /** The process's readiness group refers to this bean by name. */
    @Bean
    GatewayHealth gatewayHealthIndicator(GatewayLifecycle lifecycle, ClusterMetadata cluster) {
        return new GatewayHealth(lifecycle, cluster);
    }

    @Bean
    CanaryLifecycle canaryLifecycle(
            GatewayProperties properties, LinkedCluster cluster, MeterRegistry meters) {
        return new CanaryLifecycle(properties, cluster, meters);
    }

    @Bean
    RepairWatch repairWatch(GatewayProperties properties, LinkedCluster cluster) {
        return new RepairWatch(
                properties.nodeId(),
                cluster,
                cluster.admin(),
                cluster.operations(),
                cluster.brokerProbe(),
                Clock.system());
    }

    @Bean
    StreamShutdown streamShutdown(GatewayNode node) {
        return new StreamShutdown(node);
    }

    private static String boundHost(Environment environment) {
        return environment.getProperty("server.address", "127.0.0.1");
    }

    /**
     * Coordinator partitions recover from their own failures. After any other failure, such as a
     * full heap, they may be inconsistent, so the process exits and another gateway takes them
     * over.
     */
    private static void halt(Throwable failure) {
        LOG.error("unexpected error in the coordinators; shutting down this gateway", failure);
        OwnProcess.exitAfterBug();
    }

    /** A failed task cannot have corrupted other gateway state, so the gateway keeps running. */
    private static void log(Throwable failure) {
        LOG.error("a gateway task failed", failure);
    }
}
