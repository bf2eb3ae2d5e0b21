package io.taffrail.kernel.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Kafka broker settings for features that Taffrail implements differently or does not have. Setting
 * one is reported, because the user would expect an effect.
 */
final class UnsupportedConfigs {

    /**
     * @param names setting names; one that ends in a dot is a prefix
     */
    private record Unsupported(List<String> names, String remedy) {

        boolean covers(String name) {
            return names.stream()
                    .anyMatch(own -> own.endsWith(".") ? name.startsWith(own) : name.equals(own));
        }
    }

    private static final List<Unsupported> UNSUPPORTED =
            List.of(
                    new Unsupported(
                            List.of(
                                    "listeners",
                                    "advertised.listeners",
                                    "security.inter.broker.protocol",
                                    "early.start.listeners",
                                    "port",
                                    "host.name",
                                    "advertised.host.name",
                                    "advertised.port"),
                            "set taffrail.broker.host, port, advertised-host and further-listeners, or --host, --kafka-port and --advertise"),
                    new Unsupported(
                            List.of("log.dir", "log.dirs", "metadata.log.dir"),
                            "set taffrail.broker.log-directories and taffrail.controller.data-dir, or --data"),
                    new Unsupported(
                            List.of("node.id", "broker.id", "broker.rack", "process.roles"),
                            "set taffrail.broker.node-id and rack, and start the service for the role"),
                    new Unsupported(
                            List.of(
                                    "controller.quorum.voters",
                                    "controller.quorum.bootstrap.servers",
                                    "controller.quorum.auto.join.enable"),
                            "set taffrail.controller.peers and taffrail.broker.controllers"),
                    new Unsupported(
                            List.of("zookeeper."),
                            "the controllers store the metadata; ZooKeeper is not used"),
                    new Unsupported(
                            List.of("inter.broker.protocol.version", "log.message.format.version"),
                            "nodes of different versions interoperate without it"),
                    new Unsupported(
                            List.of(
                                    "ssl.engine.factory.class",
                                    "ssl.provider",
                                    "ssl.keymanager.algorithm",
                                    "ssl.trustmanager.algorithm",
                                    "ssl.secure.random.implementation",
                                    "security.providers"),
                            "listeners use the TLS implementation of the node's JVM"),
                    new Unsupported(
                            List.of("sasl.kerberos."),
                            "Kerberos is not supported: use SCRAM-SHA-512, OAUTHBEARER or client certificates"),
                    new Unsupported(
                            List.of(
                                    "sasl.client.callback.handler.class",
                                    "sasl.login.",
                                    "sasl.oauthbearer.jwt.retriever.class",
                                    "sasl.oauthbearer.scope",
                                    "sasl.oauthbearer.client.credentials.",
                                    "sasl.oauthbearer.assertion.",
                                    "sasl.oauthbearer.token.endpoint.url",
                                    "sasl.oauthbearer.header.urlencode"),
                            "nodes authenticate to each other with the secret in taffrail.security.node-secret-file"),
                    new Unsupported(
                            List.of(
                                    "principal.builder.class",
                                    "sasl.oauthbearer.jwt.validator.class"),
                            "custom classes are not loaded: ssl.principal.mapping.rules and"
                                    + " sasl.oauthbearer.sub.claim.name determine the principal"),
                    new Unsupported(
                            List.of("delegation.token."),
                            "delegation tokens are not supported: create a user for each application"),
                    new Unsupported(
                            List.of("listener.name."),
                            "only settings with the prefix ssl. or sasl. can be set per listener"),
                    new Unsupported(
                            List.of(
                                    "max.connections",
                                    "max.connections.per.ip",
                                    "max.connections.per.ip.overrides",
                                    "max.connection.creation.rate",
                                    "connections.max.idle.ms",
                                    "fetch.max.bytes",
                                    "queued.max.request.bytes"),
                            "available memory limits what is read from connections, and the connection_creation_rate"
                                    + " quota limits how often an IP address connects"),
                    new Unsupported(
                            List.of(
                                    "quota.",
                                    "controller.quota.",
                                    "replication.quota.",
                                    "alter.log.dirs.replication.quota.",
                                    "client.quota.callback.class"),
                            "the quota window is 10 seconds; set quotas for users, client ids and IP addresses with"
                                    + " kafka-configs"),
                    new Unsupported(
                            List.of(
                                    "create.topic.policy.class.name",
                                    "alter.config.policy.class.name"),
                            "custom policy classes are not loaded: validate topics before you create them"),
                    new Unsupported(
                            List.of("remote.", "follower.fetch.last.tiered.offset.enable"),
                            "tiered storage needs only taffrail.storage.url, and sizes its threads and caches itself"),
                    new Unsupported(
                            List.of(
                                    "transaction.abort.timed.out.transaction.cleanup.interval.ms",
                                    "transaction.partition.verification.enable",
                                    "transaction.state.log.load.buffer.size",
                                    "add.partitions.to.txn."),
                            "transactions are aborted at their timeout, and partition verification is always enabled"),
                    new Unsupported(
                            List.of("transaction.two.phase.commit.enable"),
                            "two-phase commit with an external coordinator is not supported"),
                    new Unsupported(
                            List.of("group.streams."),
                            "streams groups have no warm-up tasks or plugins"),
                    new Unsupported(
                            List.of("group.share.", "share."),
                            "brokers manage the state of share groups, and every member reads all partitions"),
                    new Unsupported(
                            List.of("errors.deadletterqueue.auto.create.topics.enable"),
                            "create the dead-letter topic with errors.deadletterqueue.group.enable=true"),
                    new Unsupported(
                            List.of("group.coordinator.rebalance.protocols"),
                            "groups always support the classic, consumer and streams protocols"),
                    new Unsupported(
                            List.of("internal.", "unstable.", "controller.performance."),
                            "it is an internal setting for Kafka development"),
                    new Unsupported(
                            List.of("telemetry.max.bytes"), "client telemetry is not supported"),
                    new Unsupported(
                            List.of("cordoned.log.dirs", "config.providers"),
                            "set the value directly, and drain a broker before you empty its disk"));

    private UnsupportedConfigs() {}

    /** The names and prefixes, grouped by remedy. */
    static Map<String, List<String>> byRemedy() {
        var names = new LinkedHashMap<String, List<String>>();
        UNSUPPORTED.forEach(unsupported -> names.put(unsupported.remedy(), unsupported.names()));
        return names;
    }

    /** What to do instead, or null if the setting is not one of these. */
    static @Nullable String remedy(String name) {
        return UNSUPPORTED.stream()
                .filter(unsupported -> unsupported.covers(name))
                .map(Unsupported::remedy)
                .findFirst()
                .orElse(null);
    }
}
