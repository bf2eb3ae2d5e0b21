package io.taffrail.gateway.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.KeyedWrites;
import io.taffrail.gateway.link.MemoryBrokers;
import io.taffrail.gateway.link.MemoryCluster;
import io.taffrail.gateway.link.MemoryForUsers;
import io.taffrail.gateway.link.MemoryGroups;
import io.taffrail.gateway.link.MemoryHistory;
import io.taffrail.gateway.link.MemoryOperations;
import io.taffrail.gateway.link.MemoryTransactions;
import io.taffrail.gateway.link.TransactionDirectory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.kernel.config.NodeAccess;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataEvent.FeatureLevelChanged;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.ThreadLoop;
import io.taffrail.schema.SchemaType;
import jakarta.servlet.ServletContext;
import java.net.URI;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The gateway's real web server on a free port, over a cluster in memory. */
public final class MemoryGateway implements AutoCloseable {

    private final ConfigurableApplicationContext context;

    private MemoryGateway(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableConfigurationProperties(GatewayProperties.class)
    @Import(GatewayWebConfiguration.class)
    static class Beans {

        @Bean
        MemoryCluster memoryCluster() {
            var cluster = new MemoryCluster();
            cluster.apply(new FeatureLevelChanged(RulesLevels.FEATURE, RulesLevels.TRANSACTIONS));
            return cluster;
        }

        @Bean
        MemoryGroups memoryGroups(MemoryCluster cluster) {
            return new MemoryGroups(cluster);
        }

        @Bean
        MemoryBrokers memoryBrokers(MemoryCluster cluster) {
            return new MemoryBrokers(cluster);
        }

        @Bean
        TransactionDirectory transactionDirectory(MemoryCluster cluster) {
            return cluster.transactionDirectory();
        }

        @Bean
        MemoryHistory memoryHistory() {
            return new MemoryHistory();
        }

        @Bean
        MemoryOperations memoryOperations(MemoryCluster cluster) {
            return new MemoryOperations(cluster);
        }

        @Bean
        MemoryTransactions memoryTransactions(MemoryCluster cluster, MemoryGroups groups) {
            return new MemoryTransactions(cluster, groups);
        }

        /** There is no other gateway. */
        @Bean
        KeyedWrites otherGateways() {
            return (gateway, _, _) ->
                    CompletableFuture.completedFuture(
                            CallResult.failure(
                                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                                    "there is no gateway " + gateway));
        }

        /** Open to everyone, unless the test restricts access in the gateway's settings. */
        @Bean
        NodeAccess nodeAccess(GatewayProperties properties, MemoryCluster cluster) {
            var access = new NodeAccess(properties.brokerProperties());
            cluster.listen(access::follow);
            return access;
        }

        @Bean
        MemoryForUsers memoryForUsers(
                MemoryCluster cluster,
                MemoryGroups groups,
                MemoryBrokers brokers,
                MemoryHistory history) {
            return new MemoryForUsers(cluster, groups, brokers, history);
        }

        @Bean
        GatewayConfig gatewayConfig(GatewayProperties properties) {
            return properties.config("127.0.0.1", false);
        }

        @Bean
        GatewayTime gatewayTime() {
            Clock clock = Clock.system();
            var timers = new ThreadLoop("gateway", 10_000, clock, Throwable::printStackTrace);
            return new GatewayTime(clock, timers, new Random(1));
        }

        @Bean
        StreamShutdown gatewayFarewell(GatewayNode node) {
            return new StreamShutdown(node);
        }
    }

    public static MemoryGateway start(Map<String, Object> properties) {
        var application = new SpringApplication(Beans.class);
        var defaults = new java.util.HashMap<String, Object>(Map.of("server.port", "0"));
        defaults.putAll(properties);
        String[] arguments =
                defaults.entrySet().stream()
                        .map(entry -> "--" + entry.getKey() + "=" + entry.getValue())
                        .toArray(String[]::new);
        var gateway = new MemoryGateway(application.run(arguments));
        gateway.node().start();
        return gateway;
    }

    /** Sets Tomcat's read and write timeout for new connections. */
    public void setConnectionTimeout(int ms) {
        var server = (TomcatWebServer) ((WebServerApplicationContext) context).getWebServer();
        server.getTomcat().getConnector().setProperty("connectionTimeout", Integer.toString(ms));
    }

    public MemoryCluster cluster() {
        return context.getBean(MemoryCluster.class);
    }

    /** Registers an Avro schema, and returns its id. */
    public int addSchema(String subject, String text) {
        return addSchema(subject, SchemaType.AVRO, text);
    }

    public int addSchema(String subject, SchemaType type, String text) {
        return switch (context.getBean(KnownSchemas.class).register(subject, type, text)) {
            case CallResult.Success<KnownSchema>(KnownSchema schema) -> schema.id();
            case CallResult.Failure<KnownSchema>(Rejection why) ->
                    throw new IllegalArgumentException(why.message());
        };
    }

    public MemoryTransactions transactions() {
        return context.getBean(MemoryTransactions.class);
    }

    public MemoryGroups groups() {
        return context.getBean(MemoryGroups.class);
    }

    public MemoryBrokers brokers() {
        return context.getBean(MemoryBrokers.class);
    }

    public MemoryHistory history() {
        return context.getBean(MemoryHistory.class);
    }

    public GatewayNode node() {
        return context.getBean(GatewayNode.class);
    }

    public MeterRegistry meters() {
        return context.getBean(MeterRegistry.class);
    }

    /** All beans of that type. */
    public <T> Collection<T> beans(Class<T> type) {
        return context.getBeansOfType(type).values();
    }

    /** The paths that servlets are registered for. */
    public Set<String> servletPaths() {
        var paths = new HashSet<String>();
        context.getBean(ServletContext.class)
                .getServletRegistrations()
                .values()
                .forEach(servlet -> paths.addAll(servlet.getMappings()));
        return paths;
    }

    public int port() {
        return ((WebServerApplicationContext) context).getWebServer().getPort();
    }

    public URI uri(String path) {
        return URI.create("http://localhost:" + port() + path);
    }

    public URI socketUri(String path) {
        return URI.create("ws://localhost:" + port() + path);
    }

    @Override
    public void close() {
        GatewayNode node = node();
        context.close();
        node.close();
    }

    /** For manual testing: {@code MemoryGateway 8080}. */
    public static void main(String[] arguments) {
        start(Map.of("server.port", arguments.length == 0 ? "8080" : arguments[0]));
    }
}
