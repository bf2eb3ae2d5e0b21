package io.taffrail.gateway.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.gateway.admin.AccountController;
import io.taffrail.gateway.admin.AclsController;
import io.taffrail.gateway.admin.AdminRequestReader;
import io.taffrail.gateway.admin.ApiKeysController;
import io.taffrail.gateway.admin.BrokerConfigsController;
import io.taffrail.gateway.admin.BrokerOperationsController;
import io.taffrail.gateway.admin.Cluster;
import io.taffrail.gateway.admin.ClusterConfigsController;
import io.taffrail.gateway.admin.ClustersController;
import io.taffrail.gateway.admin.ConsumerGroups;
import io.taffrail.gateway.admin.ConsumerGroupsController;
import io.taffrail.gateway.admin.ElectionsController;
import io.taffrail.gateway.admin.ErasuresController;
import io.taffrail.gateway.admin.Failures;
import io.taffrail.gateway.admin.GroupLagsController;
import io.taffrail.gateway.admin.GroupOffsetsController;
import io.taffrail.gateway.admin.GroupResets;
import io.taffrail.gateway.admin.LocalAlias;
import io.taffrail.gateway.admin.LossesController;
import io.taffrail.gateway.admin.ManyTopicConfigsController;
import io.taffrail.gateway.admin.MembersController;
import io.taffrail.gateway.admin.PartitionTransactionsController;
import io.taffrail.gateway.admin.PartitionsController;
import io.taffrail.gateway.admin.QuorumController;
import io.taffrail.gateway.admin.QuotasController;
import io.taffrail.gateway.admin.ReassignmentsController;
import io.taffrail.gateway.admin.RebalanceController;
import io.taffrail.gateway.admin.RecordDeletionController;
import io.taffrail.gateway.admin.StrayLogsController;
import io.taffrail.gateway.admin.TopicConfigsController;
import io.taffrail.gateway.admin.TopicDefinitionsController;
import io.taffrail.gateway.admin.TopicImports;
import io.taffrail.gateway.admin.TopicsController;
import io.taffrail.gateway.admin.TransactionsController;
import io.taffrail.gateway.admin.UnknownPaths;
import io.taffrail.gateway.admin.UserGroupsController;
import io.taffrail.gateway.admin.UsersController;
import io.taffrail.gateway.app.signin.ClusterSecret;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.LocalGroups;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.erasure.Eraser;
import io.taffrail.gateway.lag.FirstUnread;
import io.taffrail.gateway.lag.GroupLags;
import io.taffrail.gateway.lag.IncrementalLags;
import io.taffrail.gateway.lag.LagRounds;
import io.taffrail.gateway.lag.LagSeries;
import io.taffrail.gateway.lag.LagWatch;
import io.taffrail.gateway.lag.TopicChanges;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.EndpointAliases;
import io.taffrail.gateway.rest.v2.BrokersController;
import io.taffrail.gateway.search.Searches;
import io.taffrail.gateway.webhook.WebhookWorkers;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.Passwords;
import java.nio.file.Path;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.handler.MappedInterceptor;

/**
 * The REST controllers of the admin API. Spring instantiates the imported classes by constructor
 * injection.
 */
@Configuration(proxyBeanMethods = false)
@Import({
    EndpointAliases.class,
    Failures.class,
    UnknownPaths.class,
    Cluster.class,
    GroupResets.class,
    TopicImports.class,
    AclsController.class,
    ApiKeysController.class,
    BrokerConfigsController.class,
    BrokerOperationsController.class,
    BrokersController.class,
    ClusterConfigsController.class,
    ClustersController.class,
    ConsumerGroupsController.class,
    ElectionsController.class,
    GroupLagsController.class,
    LossesController.class,
    GroupOffsetsController.class,
    ManyTopicConfigsController.class,
    PartitionTransactionsController.class,
    PartitionsController.class,
    QuorumController.class,
    QuotasController.class,
    ReassignmentsController.class,
    RecordDeletionController.class,
    StrayLogsController.class,
    TopicConfigsController.class,
    TopicDefinitionsController.class,
    TopicsController.class,
    TransactionsController.class,
    UserGroupsController.class,
    UsersController.class
})
class AdministrationConfiguration {

    @Bean
    AccountController accountController(Cluster cluster, GatewayTime time) {
        return new AccountController(cluster, new Passwords(time.clock()));
    }

    @Bean
    RebalanceController rebalanceController(
            Cluster cluster, ClusterMetadata metadata, GatewayTime time) {
        return new RebalanceController(cluster, metadata, time.clock());
    }

    @Bean
    ErasuresController erasuresController(
            Cluster cluster, WebhookWorkers webhooks, PartitionReader reader) {
        QueueServices services = webhooks.services().queues();
        var searches = new Searches(reader, services.schemas(), services.memory().reading());
        return new ErasuresController(
                cluster, services.metadata(), new Eraser(webhooks, searches), services.clock());
    }

    @Bean
    MembersController membersController(
            Cluster cluster, GatewayProperties properties, Environment environment) {
        String secretFile = environment.getProperty(ClusterSecret.SETTING);
        return new MembersController(
                cluster,
                environment.getProperty("taffrail.controller.joinable", Boolean.class, false),
                NodeSecurity.needsSecret(properties.brokerProperties()),
                secretFile == null ? null : Path.of(secretFile));
    }

    @Bean
    GroupLags groupLags(ClusterMetadata metadata, PartitionReader reader) {
        return new GroupLags(reader, new FirstUnread(reader, metadata));
    }

    @Bean
    ConsumerGroups consumerGroups(Cluster cluster, GroupLags lags, GatewayTime time) {
        return new ConsumerGroups(cluster, lags, time.clock());
    }

    @Bean
    LagWatch lagWatch(GatewayConfig config, GroupAdmin groups, GroupLags lags, GatewayTime time) {
        return new LagWatch(groups, lags, time.clock(), config.lags().readsMax());
    }

    @Bean
    LagRounds lagRounds(
            GatewayConfig config,
            LocalGroups groups,
            GroupLags lags,
            GatewayTime time,
            ClusterMetadata metadata,
            BrokerProbe brokers,
            MeterRegistry meters) {
        var series = new LagSeries(meters, config.lags().partitionsMax());
        var incremental = new IncrementalLags(lags, metadata, new TopicChanges(metadata, brokers));
        return new LagRounds(groups, incremental, time.clock(), config.lags(), series);
    }

    @Bean
    MappedInterceptor localAlias(Cluster cluster) {
        return new MappedInterceptor(new String[] {"/v3/clusters/**"}, new LocalAlias(cluster));
    }

    /** Takes precedence over Spring's generic message converters. */
    @Bean
    WebMvcConfigurer requestsOfAdministration(BodyReader bodies) {
        return new WebMvcConfigurer() {
            @Override
            public void configureMessageConverters(HttpMessageConverters.ServerBuilder builder) {
                builder.addCustomConverter(new AdminRequestReader(bodies));
            }
        };
    }
}
