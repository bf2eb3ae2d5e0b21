package io.taffrail.gateway.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.taffrail.gateway.clusterclient.AuthorizedClients;
import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterHistory;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.KeyedWrites;
import io.taffrail.gateway.clusterclient.LocalGroups;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.MemoryGroups;
import io.taffrail.gateway.clusterclient.MemoryHistory;
import io.taffrail.gateway.clusterclient.MemoryTransactions;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.kernel.config.NodeAccess;
import io.taffrail.kernel.fault.Rejection;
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
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;

/** The gateway's real web server on a free port, over a {@link MemoryCluster}. */
public final class MemoryGateway implements AutoCloseable {

    private final ConfigurableApplicationContext context;
    private final MemoryCluster cluster;
    private final MemoryGroups groups;

    private MemoryGateway(ConfigurableApplicationContext context) {
        this.context = context;
        this.cluster = context.getBean(MemoryCluster.class);
        this.groups = new MemoryGroups(cluster);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableConfigurationProperties(GatewayProperties.class)
    @Import(GatewayWebConfiguration.class)
    static class Beans {

        /** Open to everyone, unless the test restricts access in the gateway's settings. */
        @Bean
        NodeAccess nodeAccess(GatewayProperties properties) {
            return new NodeAccess(properties.brokerProperties());
        }

        /** The gateway closes it last. */
        @Bean(destroyMethod = "")
        @Primary
        MemoryCluster memoryCluster(GatewayProperties properties, NodeAccess access) {
            var cluster =
                    new MemoryCluster(properties.nodeId(), properties.brokerProperties(), access);
            cluster.listen(access::follow);
            return cluster;
        }

        @Bean(destroyMethod = "")
        AuthorizedClients authorizedClients(MemoryCluster cluster) {
            return cluster.linked();
        }

        @Bean(destroyMethod = "")
        LocalGroups localGroups(MemoryCluster cluster) {
            return cluster.localGroups();
        }

        @Bean
        ClusterOperations clusterOperations(MemoryCluster cluster) {
            return cluster.linked().operations();
        }

        @Bean
        GroupCalls groupCalls(MemoryCluster cluster) {
            return cluster.linked().groups();
        }

        @Bean
        GroupAdmin groupDirectory(MemoryCluster cluster) {
            return cluster.linked().groupDirectory();
        }

        @Bean
        TransactionDirectory transactionDirectory(MemoryCluster cluster) {
            return cluster.linked().transactionDirectory();
        }

        @Bean
        BrokerProbe brokerProbe(MemoryCluster cluster) {
            return cluster.linked().brokerProbe();
        }

        @Bean
        ClusterHistory clusterHistory(MemoryCluster cluster) {
            return cluster.linked().history();
        }

        @Bean
        Transactions transactions(MemoryCluster cluster) {
            return cluster.linked().transactions();
        }

        @Bean
        KeyedWrites keyedWrites(MemoryCluster cluster) {
            return cluster.linked().keyedWrites();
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
        StreamShutdown streamShutdown(GatewayNode node) {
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
        return cluster;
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

    /** The topic as a resume token names it, with the first digits of its id. */
    public String inToken(String topic) {
        return topic + "@" + cluster.image().topic(topic).id().toString().substring(0, 8);
    }

    public MemoryTransactions transactions() {
        return new MemoryTransactions(cluster);
    }

    public MemoryGroups groups() {
        return groups;
    }

    public MemoryHistory history() {
        return cluster.history();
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

    /** Stops the gateway, and leaves the cluster running. */
    public void stop() {
        if (context.isActive()) {
            GatewayNode node = node();
            context.close();
            node.close();
        }
    }

    @Override
    public void close() {
        stop();
        cluster.close();
    }

    /** For manual testing: {@code MemoryGateway 8080}. */
    public static void main(String[] arguments) {
        start(Map.of("server.port", arguments.length == 0 ? "8080" : arguments[0]));
    }
}
