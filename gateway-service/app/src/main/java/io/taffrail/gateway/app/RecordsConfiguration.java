package io.taffrail.gateway.app;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.gateway.admin.Cluster;
import io.taffrail.gateway.admin.RecordsController;
import io.taffrail.gateway.admin.TopicUse;
import io.taffrail.gateway.app.signin.HttpAuthentication;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.AuthorizedClients;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.PartitionWriter;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.consume.OpenStreams;
import io.taffrail.gateway.consume.PullConsumers;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.lag.LagWatch;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.ConditionalProducer;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.TopicsServlet;
import io.taffrail.gateway.rest.connection.HttpStreams;
import io.taffrail.gateway.rest.inbound.InboundAdministration;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.rest.read.AckEndpoint;
import io.taffrail.gateway.rest.schedule.ScheduleEndpoint;
import io.taffrail.gateway.rest.support.ImmediateRetries;
import io.taffrail.gateway.rest.support.RecordEndpoint;
import io.taffrail.gateway.rest.support.Replays;
import io.taffrail.gateway.rest.v2.ConsumersServlet;
import io.taffrail.gateway.rest.webhook.WebhookEndpoint;
import io.taffrail.gateway.rest.write.AbandonedUploads;
import io.taffrail.gateway.rest.write.KeyedSender;
import io.taffrail.gateway.rest.write.RejectedLines;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.SharedFetches;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.gateway.table.TableReader;
import io.taffrail.gateway.table.Tables;
import io.taffrail.gateway.transaction.AtomicWriteValidator;
import io.taffrail.gateway.transaction.TransactionPool;
import io.taffrail.gateway.ws.OpenSockets;
import io.taffrail.gateway.ws.SocketServices;
import io.taffrail.gateway.ws.SocketUpgrades;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.service.WebServerTls;
import java.util.Objects;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.web.HttpRequestHandler;

/** The servlets that produce, read and stream records. */
@Configuration(proxyBeanMethods = false)
class RecordsConfiguration {

    @Bean
    TopicDirectory topicDirectory(
            GatewayConfig config,
            ClusterMetadata metadata,
            AuthorizedClients cluster,
            GatewayTime time) {
        return new TopicDirectory(
                metadata,
                cluster::admin,
                config.nodeId(),
                config.brokerProperties(),
                config.topicCreationTimeoutMs(),
                time.clock());
    }

    /** The schemas available to the HTTP endpoints. */
    record EndpointSchemas(KnownSchemas known) {}

    /** Empty if the gateway has no registry. */
    @Bean
    EndpointSchemas httpSchemas(ObjectProvider<KnownSchemas> registry) {
        return new EndpointSchemas(registry.getIfAvailable(() -> KnownSchemas.NONE));
    }

    @Bean(destroyMethod = "")
    BatchingProducer batchingProducer(
            GatewayConfig config,
            ClusterMetadata metadata,
            EndpointSchemas schemas,
            TopicDirectory topics,
            Tables tables,
            PartitionReader reader,
            PartitionWriter writer,
            ClusterAdmin admin,
            GatewayTime time) {
        var producer =
                new BatchingProducer(
                        writer,
                        admin,
                        schemas.known(),
                        topics,
                        new TableReader(tables, reader, schemas.known(), Scheduler.SYSTEM),
                        config.producer(),
                        time.clock(),
                        time.timers(),
                        Thread::startVirtualThread,
                        time.random());
        metadata.listen(image -> producer.keepOnly(topic -> image.topic(topic) != null));
        return producer;
    }

    @Bean
    RequestMemory requestMemory(GatewayConfig config) {
        return new RequestMemory(config.requestBytesMax());
    }

    @Bean
    BodyReader bodyReader(GatewayConfig config, RequestMemory memory, GatewayTime time) {
        return new BodyReader(memory, config.bodyBytesMax(), time.clock());
    }

    @Bean
    RecordsIn recordsIn(MeterRegistry meters) {
        return new RecordsIn(
                Counter.builder("taffrail.http.records.in")
                        .description("Records accepted over HTTP")
                        .register(meters));
    }

    /** Counts the records of all HTTP and WebSocket requests. */
    record RecordsIn(Counter counter) {}

    @Bean
    AbandonedUploads abandonedUploads(GatewayTime time, MeterRegistry meters) {
        return new AbandonedUploads(
                time.clock(),
                Counter.builder("taffrail.http.uploads.abandoned")
                                .description(
                                        "REST Proxy v3 streams that a client left after an early status that it had not requested")
                                .register(meters)
                        ::increment);
    }

    @Bean
    RejectedLines rejectedLines(GatewayTime time, ClusterMetadata metadata) {
        return new RejectedLines(time.clock(), id -> metadata.image().topic(id) != null);
    }

    @Bean
    WritePipeline writePipeline(
            RejectedLines rejected,
            AbandonedUploads abandoned,
            TopicDirectory topics,
            BatchingProducer producer,
            AtomicWriteValidator admission,
            TransactionPool transactions,
            KeyedSender keyed,
            BodyReader bodies,
            HttpStreams streams,
            RecordsIn recordsIn) {
        return new WritePipeline(
                topics,
                producer,
                admission,
                transactions,
                keyed,
                bodies,
                streams,
                abandoned,
                rejected,
                recordsIn.counter()::increment);
    }

    @Bean
    RecordsController recordsController(
            Cluster cluster, WritePipeline pipeline, EndpointSchemas schemas, GatewayTime time) {
        return new RecordsController(cluster, pipeline, schemas.known(), time.clock());
    }

    @Bean(destroyMethod = "")
    ConditionalProducer conditionalProducer(
            GatewayConfig config,
            ClusterMetadata metadata,
            ConditionalWriter writer,
            ClusterAdmin admin,
            GatewayTime time) {
        var producer =
                new ConditionalProducer(
                        writer, metadata, admin, config.producer(), time.clock(), Scheduler.SYSTEM);
        metadata.listen(image -> producer.keepOnly(topic -> image.topic(topic) != null));
        return producer;
    }

    @Bean
    SharedFetches sharedFetches(
            GatewayConfig config, PartitionReader reader, EndpointSchemas schemas) {
        return new SharedFetches(reader, schemas.known(), config.fetches());
    }

    /** {@link GatewayNode} closes it, before the services that it uses. */
    @Bean(destroyMethod = "")
    Tables tables(
            GatewayConfig config,
            ClusterMetadata metadata,
            PartitionReader reader,
            TopicDirectory topics,
            EndpointSchemas schemas,
            GatewayTime time) {
        return new Tables(
                metadata,
                reader,
                topics::isCompacted,
                schemas.known(),
                config.tableSpace(),
                time.clock(),
                Scheduler.SYSTEM);
    }

    @Bean
    Subscriptions subscriptions(
            ClusterMetadata metadata, SharedFetches fetches, Tables tables, GatewayTime time) {
        return new Subscriptions(metadata, fetches, tables, time.clock());
    }

    @Bean
    OpenStreams openStreams() {
        return new OpenStreams();
    }

    @Bean
    GroupServices groupServices(
            GroupCalls calls, Subscriptions subscriptions, OpenStreams streams, GatewayTime time) {
        return new GroupServices(
                calls,
                subscriptions,
                streams,
                time.timers(),
                time.clock(),
                () -> new UUID(time.random().nextLong(), time.random().nextLong()));
    }

    @Bean
    TopicUse topicUse(PartitionReader reader, QueueServices services, GatewayTime time) {
        return new TopicUse(reader, services.directory(), time.clock());
    }

    @Bean
    QueueServices queueServices(
            ObjectProvider<WorkQueue.Directory> queues,
            ClusterMetadata metadata,
            AuthorizedClients cluster,
            EndpointSchemas schemas,
            RequestMemory memory,
            OpenStreams streams,
            GatewayTime time) {
        WorkQueue.Directory directory = queues.getIfAvailable();
        return new QueueServices(
                directory == null
                        ? CallResult.failure(
                                ErrorCode.UNSUPPORTED_VERSION,
                                "this gateway's cluster does not support queues")
                        : CallResult.of(directory),
                metadata,
                cluster,
                schemas.known(),
                memory,
                streams,
                time.clock());
    }

    @Bean
    Spool spool(GatewayConfig config) {
        return new Spool(config.spoolSpace());
    }

    @Bean
    OpenSockets openSockets(GatewayConfig config, Spool spool) {
        return new OpenSockets(config.sockets(), spool);
    }

    @Bean
    SocketUpgrades socketUpgrades(
            GatewayConfig config,
            WritePipeline pipeline,
            BatchingProducer producer,
            AtomicWriteValidator admission,
            TransactionPool transactions,
            Subscriptions subscriptions,
            GroupServices groups,
            QueueServices queues,
            LagWatch lags,
            HttpAuthentication authentication,
            OpenSockets sockets,
            GatewayTime time,
            MeterRegistry meters) {
        Counter dropped =
                Counter.builder("taffrail.websocket.dropped")
                        .description("Records that slow sockets skipped")
                        .register(meters);
        return new SocketUpgrades(
                new SocketServices(
                        pipeline,
                        producer,
                        admission,
                        transactions,
                        subscriptions,
                        groups,
                        queues,
                        lags,
                        authentication.tokens(),
                        time.clock(),
                        config.sockets(),
                        dropped),
                sockets);
    }

    @Bean
    HttpStreams httpStreams(GatewayConfig config, Spool spool) {
        return new HttpStreams(config.streams(), spool);
    }

    @Bean
    ServletRegistrationBean<TopicsServlet> topicsServlet(
            GatewayConfig config,
            PeerClient peers,
            WritePipeline pipeline,
            BatchingProducer producer,
            ConditionalProducer conditional,
            Subscriptions subscriptions,
            Tables tables,
            GroupServices groups,
            QueueServices queues,
            WebhookEndpoint webhooks,
            InboundAdministration inbound,
            ScheduleEndpoint scheduled,
            SocketUpgrades upgrades,
            HttpStreams streams,
            RecordsIn recordsIn,
            GatewayTime time,
            MeterRegistry meters) {
        var servlet =
                new TopicsServlet(
                        pipeline,
                        producer,
                        conditional,
                        subscriptions,
                        tables,
                        groups,
                        queues,
                        webhooks,
                        new AckEndpoint(config.nodeId(), groups, peers, pipeline.bodies()),
                        upgrades,
                        streams,
                        time.clock(),
                        recordsIn.counter()::increment,
                        meters);
        scheduled.addTo(servlet);
        upgrades.addTo(servlet);
        inbound.addTo(servlet);
        new RecordEndpoint(webhooks.calls()).addTo(servlet);
        new Replays(webhooks.calls()).addTo(servlet);
        new ImmediateRetries(webhooks.calls()).addTo(servlet);
        return new ServletRegistrationBean<>(servlet, "/topics", "/topics/*");
    }

    @Bean
    ServletRegistrationBean<RouteServlet> socketServlet(SocketUpgrades upgrades) {
        var servlet = new RouteServlet();
        servlet.on("socket.multiplex", (call, _) -> upgrades.upgradeMultiplexed(call));
        return new ServletRegistrationBean<>(servlet, "/ws");
    }

    @Bean(destroyMethod = "")
    PullConsumers pullConsumers(GatewayConfig config, GroupServices groups) {
        return new PullConsumers(groups, config.pulls());
    }

    @Bean
    PeerClient peerClient(
            GatewayConfig config,
            ClusterMetadata metadata,
            HttpAuthentication authentication,
            WebServerTls tls,
            Environment environment) {
        return new PeerClient(
                config.nodeId(),
                metadata,
                authentication.proofs(),
                tls.ofClient(),
                environment.getProperty(SignInConfiguration.TRANSITION, Boolean.class, false));
    }

    @Bean
    ServletRegistrationBean<ConsumersServlet> consumersServlet(
            PullConsumers pulls, Subscriptions subscriptions, PeerClient peers, BodyReader bodies) {
        var servlet = new ConsumersServlet(pulls, subscriptions, peers, bodies);
        return new ServletRegistrationBean<>(servlet, "/consumers", "/consumers/*");
    }

    /**
     * The container treats a group named ".." as the parent directory and passes the request to
     * Spring.
     */
    @Bean("/consumers/**")
    HttpRequestHandler consumersOfDots(ServletRegistrationBean<ConsumersServlet> consumers) {
        return Objects.requireNonNull(consumers.getServlet())::service;
    }
}
