package io.taffrail.systemtest.libraries;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * The nodes and proxies behind each {@link Route}, started when they are first used. {@link
 * Route#DIRECT_TLS} has a node of its own, and the other routes share one. With {@code
 * -Dprevious=DIR}, the nodes are those of a built earlier release.
 */
final class Deployment implements AutoCloseable {

    static final Map<String, String> HTTP2 = Map.of("SERVER_HTTP2_ENABLED", "true");

    private final Path directory;
    private final Map<String, String> environment;
    private final ServerCertificate certificate;
    private final ClientPrograms programs;
    private final Map<Route, NodeProcess> nodes = new EnumMap<>(Route.class);
    private final Map<Route, Admin> admins = new EnumMap<>(Route.class);
    private final Map<Route, ReverseProxy> proxies = new EnumMap<>(Route.class);
    private final AtomicInteger topics = new AtomicInteger();

    Deployment(Path directory) throws IOException, GeneralSecurityException {
        this(directory, Map.of());
    }

    /**
     * @param environment additional variables of the nodes
     */
    Deployment(Path directory, Map<String, String> environment)
            throws IOException, GeneralSecurityException {
        this.directory = directory;
        this.environment = environment;
        this.certificate = ServerCertificate.create(directory);
        this.programs = new ClientPrograms(directory.resolve("programs"), certificate);
    }

    ClientPrograms programs() {
        return programs;
    }

    /** The base URL for HTTP clients, without a trailing slash. */
    synchronized String url(Route route) throws IOException, InterruptedException {
        int port = node(route).httpPort();
        if (route == Route.DIRECT || route == Route.DIRECT_TLS) {
            return (route == Route.DIRECT ? "http" : "https") + "://127.0.0.1:" + port;
        }
        if (!proxies.containsKey(route)) {
            Path home = directory.resolve(route.name());
            proxies.put(
                    route,
                    switch (route) {
                        case NGINX -> Nginx.start(home, port);
                        case NGINX_TLS -> Nginx.start(home, port, certificate);
                        case CADDY -> ReverseProxy.caddy(home, port);
                        case TRAEFIK -> ReverseProxy.traefik(home, port);
                        case HAPROXY -> ReverseProxy.haproxy(home, port);
                        case DIRECT, DIRECT_TLS -> throw new AssertionError(route);
                    });
        }
        return proxies.get(route).url();
    }

    String webSocketUrl(Route route) throws IOException, InterruptedException {
        return url(route).replaceFirst("http", "ws");
    }

    /** The route's node. Its Kafka listener has no TLS. */
    synchronized NodeProcess node(Route route) throws IOException, InterruptedException {
        Route direct = direct(route);
        if (!nodes.containsKey(direct)) {
            var node = new NodeProcess(Files.createDirectories(directory.resolve(direct.name())));
            node.environment().putAll(environment);
            if (direct == Route.DIRECT_TLS) {
                node.environment()
                        .put("SERVER_SSL_CERTIFICATE", "file:" + certificate.certificate());
                node.environment()
                        .put("SERVER_SSL_CERTIFICATEPRIVATEKEY", "file:" + certificate.key());
            }
            node.startFrom(Path.of(System.getProperty("previous", SourceTree.ROOT.toString())));
            nodes.put(direct, node);
            admins.put(direct, Admin.create(Map.of("bootstrap.servers", node.bootstrapServers())));
        }
        return nodes.get(direct);
    }

    /** A Kafka client of the route's node, to check results without HTTP. Do not close it. */
    synchronized Admin admin(Route route) throws IOException, InterruptedException {
        node(route);
        return admins.get(direct(route));
    }

    /** Creates a topic with one partition, and returns its name. */
    String newTopic(Route route, Map<String, String> configs)
            throws IOException, InterruptedException, ExecutionException {
        String name = "topic-" + topics.incrementAndGet();
        var topic = new NewTopic(name, 1, (short) 1).configs(configs);
        admin(route).createTopics(List.of(topic)).all().get();
        return name;
    }

    private static Route direct(Route route) {
        return route == Route.DIRECT_TLS ? route : Route.DIRECT;
    }

    @Override
    public synchronized void close() {
        proxies.values().forEach(ReverseProxy::close);
        admins.values().forEach(Admin::close);
        nodes.values().forEach(NodeProcess::close);
    }
}
