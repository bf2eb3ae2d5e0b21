package io.taffrail.gateway.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.gateway.alerts.ClusterNotices;
import io.taffrail.gateway.alerts.InboundAlerts;
import io.taffrail.gateway.alerts.LagThresholds;
import io.taffrail.gateway.alerts.LocalNotices;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.alerts.QueueAlerts;
import io.taffrail.gateway.alerts.QueueSelection;
import io.taffrail.gateway.app.RecordsConfiguration.EndpointSchemas;
import io.taffrail.gateway.app.signin.HttpAuthentication;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.canary.CanaryRecords;
import io.taffrail.gateway.canary.LeaderDrill;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterHistory;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.dashboard.Dashboard;
import io.taffrail.gateway.dashboard.OtherProblems;
import io.taffrail.gateway.dashboard.connect.ConnectClusters;
import io.taffrail.gateway.dashboard.connect.ConnectorAlerts;
import io.taffrail.gateway.dashboard.connect.DeadLetterCounts;
import io.taffrail.gateway.dashboard.connect.LocalWorker;
import io.taffrail.gateway.dashboard.live.LiveFeeds;
import io.taffrail.gateway.dashboard.live.LiveServlet;
import io.taffrail.gateway.dashboard.rest.AccessController;
import io.taffrail.gateway.dashboard.rest.BlockingViews;
import io.taffrail.gateway.dashboard.rest.ConnectorsController;
import io.taffrail.gateway.dashboard.rest.DashboardController;
import io.taffrail.gateway.dashboard.rest.DashboardFailures;
import io.taffrail.gateway.dashboard.rest.DrillController;
import io.taffrail.gateway.dashboard.rest.SampleController;
import io.taffrail.gateway.dashboard.rest.SqlController;
import io.taffrail.gateway.dashboard.rest.TraceController;
import io.taffrail.gateway.dashboard.sample.KeySampler;
import io.taffrail.gateway.dashboard.sample.NewestRecords;
import io.taffrail.gateway.dashboard.sample.SchemaSampler;
import io.taffrail.gateway.dashboard.sample.VolumeCounter;
import io.taffrail.gateway.dashboard.sql.Statements;
import io.taffrail.gateway.dashboard.trace.RecordTracer;
import io.taffrail.gateway.lag.GroupLags;
import io.taffrail.gateway.memory.MemoryBudget;
import io.taffrail.gateway.mirror.MirrorMonitor;
import io.taffrail.gateway.mirror.MirrorSeries;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.inbound.InboundIndex;
import io.taffrail.gateway.rest.inbound.InboundServices;
import io.taffrail.gateway.rest.write.AbandonedUploads;
import io.taffrail.gateway.rest.write.RejectedLines;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.webhook.WebhookWorkers;
import io.taffrail.gateway.ws.SocketUpgrades;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.protocol.server.NetworkWarning;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The API of the dashboard's pages; {@link DashboardConfiguration} serves the pages themselves. */
@Configuration(proxyBeanMethods = false)
@Import({
    AccessController.class,
    ConnectorsController.class,
    DashboardController.class,
    DashboardFailures.class,
    DrillController.class,
    SqlController.class,
    BlockingViews.class
})
@EnableConfigurationProperties(AlertProperties.class)
class DashboardViewsConfiguration {

    private static final int DRILL_STEADY_MS = 1_000;

    /** One second more than the broker timeouts for writing a canary record and reading it back. */
    private static final int DRILL_GIVE_UP_MS = 7_000;

    private static final int SCANS_SMALL_BYTES = 256 * 1024;

    @Bean
    LocalNotices localNotices() {
        return new LocalNotices();
    }

    @Bean
    ClusterNotices clusterNotices(
            GatewayProperties properties,
            LocalNotices local,
            InboundIndex inbound,
            WebhookWorkers webhooks,
            AbandonedUploads uploads,
            RejectedLines lines,
            ClusterMetadata cluster,
            BrokerProbe probe,
            GatewayTime time,
            MeterRegistry meters) {
        local.add(() -> inbound.notices(time.clock().nowMs()));
        local.add(webhooks::notices);
        local.add(uploads::notices);
        local.add(lines::notices);
        var notices =
                new ClusterNotices(
                        properties.nodeId(), local, cluster::image, probe::notices, time.clock());
        for (String type : ClusterNotices.TYPES) {
            Gauge.builder(
                            "taffrail.delivery.problems",
                            () ->
                                    notices.observe().present().stream()
                                            .filter(each -> each.type().equals(type))
                                            .count())
                    .description(
                            "The cluster's problems with inbound endpoints, webhooks and uploads")
                    .tag("type", type)
                    .register(meters);
        }
        return notices;
    }

    @Bean
    OtherProblems otherProblems(
            ClusterNotices notices,
            AlertProperties settings,
            ClusterMetadata metadata,
            QueueServices services,
            InboundServices inbound,
            ConnectClusters connect,
            PartitionReader reader,
            BrokerProbe brokers,
            ObjectProvider<NodeCertificates> nodes,
            GatewayTime time) {
        LagThresholds atStart = LagThresholds.parse(settings.lag());
        Supplier<LagThresholds> thresholds = () -> atStart.in(metadata.image());
        NodeCertificates certificates = nodes.getIfAvailable();
        Supplier<Observation> endpoints =
                () ->
                        ConnectorAlerts.of(
                                        connect.all(), new DeadLetterCounts(metadata, reader)::of)
                                .and(InboundAlerts.of(inbound.blocked()))
                                .and(notices.observe());
        Supplier<Observation> probed =
                certificates == null
                        ? endpoints
                        : () -> certificates.observe().and(endpoints.get());
        Supplier<Observation> all = probed;
        if (services.directory()
                instanceof CallResult.Success<WorkQueue.Directory>(var directory)) {
            Access access = Access.unrestricted(new Caller(Principal.node("alerts"), "127.0.0.1"));
            var queues =
                    new QueueAlerts(
                            directory,
                            new QueueSelection(
                                    metadata::image,
                                    brokers::queueProblems,
                                    () -> directory.list(access)),
                            queue ->
                                    MirrorConfigs.isCopiedQueue(
                                            metadata.image(), queue.topic(), queue.group()),
                            access,
                            thresholds,
                            time.clock());
            all =
                    () ->
                            metadata.image().topic(QueueStateTopic.NAME) == null
                                            && thresholds.get().msByGroup().isEmpty()
                                    ? probed.get()
                                    : queues.observe().and(probed.get());
        }
        return new OtherProblems(settings.topic(), thresholds, all, time.clock());
    }

    @Bean
    Dashboard dashboard(
            GatewayConfig config,
            ClusterMetadata metadata,
            PartitionReader reader,
            ClusterOperations operations,
            GroupAdmin groups,
            BrokerProbe brokers,
            ClusterHistory history,
            TransactionDirectory transactions,
            GroupLags lags,
            OtherProblems others,
            MeterRegistry meters,
            GatewayTime time) {
        var series = new MirrorSeries(meters, config.lags().partitionsMax());
        return new Dashboard(
                new Dashboard.Sources(
                        metadata, reader, operations, groups, brokers, history, transactions),
                lags,
                others,
                new MirrorMonitor(metadata, reader, series, time.clock()),
                config.lags().partitionsMax(),
                config.lags().readsMax(),
                config.listensOn(),
                time.clock());
    }

    @Bean
    ConnectClusters connectClusters(
            GatewayProperties properties,
            GatewayConfig config,
            ClusterMetadata metadata,
            HttpAuthentication authentication) {
        // A connector can access the worker's files, so a gateway that other machines can reach
        // offers only the workers that its operator has named.
        boolean isLocal = !NetworkWarning.isOpen(config.listensOn().httpHost());
        if (!properties.connectUrl().isEmpty() || !isLocal || properties.localConnectPort() == 0) {
            return ConnectClusters.at(
                    properties.connectUrl(), authentication::connectAuthorization);
        }
        Supplier<Optional<String>> clusterId =
                () ->
                        Optional.of(metadata.image())
                                .filter(image -> image.topic(LocalWorker.CONFIG_TOPIC) != null)
                                .map(image -> image.clusterId());
        return new ConnectClusters(
                new LocalWorker(properties.localConnectPort(), clusterId),
                authentication::connectAuthorization);
    }

    @Bean
    LiveFeeds liveFeeds(Dashboard dashboard, GatewayTime time) {
        return new LiveFeeds(dashboard, time.clock());
    }

    @Bean
    ServletRegistrationBean<LiveServlet> liveServlet(
            GatewayConfig config, SocketUpgrades upgrades, LiveFeeds live) {
        var servlet = new LiveServlet(upgrades, live, config.sockets().subscriptionsMax());
        return new ServletRegistrationBean<>(servlet, "/ui/v1/live");
    }

    @Bean
    SampleController sampleController(
            ClusterMetadata metadata,
            PartitionReader reader,
            EndpointSchemas schemas,
            GatewayTime time) {
        var newest = new NewestRecords(metadata, reader, time.clock());
        return new SampleController(
                new KeySampler(newest, schemas.known()),
                new SchemaSampler(newest, schemas.known()),
                new VolumeCounter(metadata, reader),
                time.clock());
    }

    @Bean
    Statements statements(
            ClusterMetadata metadata, PartitionReader reader, EndpointSchemas schemas) {
        var shares = new MemoryShares(NodeMemory.OF_PROCESS.heapBytes());
        var memory =
                new MemoryBudget(
                        shares.scannedBytes(), SCANS_SMALL_BYTES, Statements.RUNNING_MAX, 0);
        return new Statements(
                metadata,
                reader,
                new Searches(reader, schemas.known(), memory),
                shares.statementBytes());
    }

    @Bean
    TraceController traceController(
            GatewayConfig config,
            TopicDirectory topics,
            BatchingProducer producer,
            BrokerProbe brokers,
            BodyReader bodies,
            GatewayTime time) {
        var tracer = new RecordTracer(topics, producer, brokers, config.nodeId(), time.clock());
        return new TraceController(tracer, bodies, time.clock());
    }

    @Bean
    LeaderDrill leaderDrill(
            ClusterMetadata metadata,
            ClusterAdmin admin,
            PartitionWriter writer,
            PartitionReader reader,
            GatewayTime time) {
        return new LeaderDrill(
                new CanaryRecords(metadata, admin, writer, reader, time.clock()),
                metadata,
                time.clock(),
                DRILL_STEADY_MS,
                DRILL_GIVE_UP_MS);
    }
}
