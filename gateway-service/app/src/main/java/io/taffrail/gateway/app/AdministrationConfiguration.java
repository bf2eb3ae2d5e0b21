package io.taffrail.gateway.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.gateway.app.signin.ClusterSecret;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.lag.FirstUnread;
import io.taffrail.gateway.lag.GroupLags;
import io.taffrail.gateway.lag.LagRounds;
import io.taffrail.gateway.lag.LagSeries;
import io.taffrail.gateway.lag.LagWatch;
import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.GroupAdmin;
import io.taffrail.gateway.link.LocalGroups;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.rest.EndpointAliases;
import io.taffrail.gateway.rest.v2.BrokersController;
import io.taffrail.gateway.rest.v3.AccountController;
import io.taffrail.gateway.rest.v3.AclsController;
import io.taffrail.gateway.rest.v3.AdminRequestReader;
import io.taffrail.gateway.rest.v3.ApiKeysController;
import io.taffrail.gateway.rest.v3.BrokerConfigsController;
import io.taffrail.gateway.rest.v3.BrokerOperationsController;
import io.taffrail.gateway.rest.v3.Cluster;
import io.taffrail.gateway.rest.v3.ClusterConfigsController;
import io.taffrail.gateway.rest.v3.ClustersController;
import io.taffrail.gateway.rest.v3.ConsumerGroups;
import io.taffrail.gateway.rest.v3.ConsumerGroupsController;
import io.taffrail.gateway.rest.v3.ElectionsController;
import io.taffrail.gateway.rest.v3.Failures;
import io.taffrail.gateway.rest.v3.GroupLagsController;
import io.taffrail.gateway.rest.v3.GroupOffsetsController;
import io.taffrail.gateway.rest.v3.GroupResets;
import io.taffrail.gateway.rest.v3.LocalAlias;
import io.taffrail.gateway.rest.v3.ManyTopicConfigsController;
import io.taffrail.gateway.rest.v3.MembersController;
import io.taffrail.gateway.rest.v3.PartitionTransactionsController;
import io.taffrail.gateway.rest.v3.PartitionsController;
import io.taffrail.gateway.rest.v3.QuorumController;
import io.taffrail.gateway.rest.v3.QuotasController;
import io.taffrail.gateway.rest.v3.ReassignmentsController;
import io.taffrail.gateway.rest.v3.RebalanceController;
import io.taffrail.gateway.rest.v3.RecordDeletionController;
import io.taffrail.gateway.rest.v3.StrayLogsController;
import io.taffrail.gateway.rest.v3.TopicConfigsController;
import io.taffrail.gateway.rest.v3.TopicDefinitionsController;
import io.taffrail.gateway.rest.v3.TopicImports;
import io.taffrail.gateway.rest.v3.TopicsController;
import io.taffrail.gateway.rest.v3.TransactionsController;
import io.taffrail.gateway.rest.v3.UnknownPaths;
import io.taffrail.gateway.rest.v3.UserGroupsController;
import io.taffrail.gateway.rest.v3.UsersController;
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
            MeterRegistry meters) {
        var series = new LagSeries(meters, config.lags().partitionsMax());
        return new LagRounds(groups, lags, time.clock(), config.lags(), series);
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
