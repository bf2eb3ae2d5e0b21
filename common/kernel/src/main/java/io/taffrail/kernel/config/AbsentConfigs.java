package io.taffrail.kernel.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Kafka broker settings for features that Taffrail implements differently or does not have. Setting
 * one is reported, because the user would expect an effect.
 */
final class AbsentConfigs {

    /**
     * @param names setting names; one that ends in a dot is a prefix
     */
    private record Absence(List<String> names, String remedy) {

        boolean covers(String name) {
            return names.stream()
                    .anyMatch(own -> own.endsWith(".") ? name.startsWith(own) : name.equals(own));
        }
    }

    private static final List<Absence> ABSENCES =
            List.of(
                    new Absence(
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
                    new Absence(
                            List.of("log.dir", "log.dirs", "metadata.log.dir"),
                            "set taffrail.broker.log-directories and taffrail.controller.data-dir, or --data"),
                    new Absence(
                            List.of("node.id", "broker.id", "broker.rack", "process.roles"),
                            "set taffrail.broker.node-id and rack, and start the service for the role"),
                    new Absence(
                            List.of(
                                    "controller.quorum.voters",
                                    "controller.quorum.bootstrap.servers",
                                    "controller.quorum.auto.join.enable"),
                            "set taffrail.controller.peers and taffrail.broker.controllers"),
                    new Absence(
                            List.of("zookeeper."),
                            "the controllers store the metadata; ZooKeeper is not used"),
                    new Absence(
                            List.of("inter.broker.protocol.version", "log.message.format.version"),
                            "nodes of different versions interoperate without it"),
                    new Absence(
                            List.of(
                                    "ssl.engine.factory.class",
                                    "ssl.provider",
                                    "ssl.keymanager.algorithm",
                                    "ssl.trustmanager.algorithm",
                                    "ssl.secure.random.implementation",
                                    "security.providers"),
                            "listeners use the TLS implementation of the node's JVM"),
                    new Absence(
                            List.of("sasl.kerberos."),
                            "Kerberos is not supported: use SCRAM-SHA-512, OAUTHBEARER or client certificates"),
                    new Absence(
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
                    new Absence(
                            List.of(
                                    "principal.builder.class",
                                    "sasl.oauthbearer.jwt.validator.class"),
                            "custom classes are not loaded: ssl.principal.mapping.rules and"
                                    + " sasl.oauthbearer.sub.claim.name determine the principal"),
                    new Absence(
                            List.of("delegation.token."),
                            "delegation tokens are not supported: create a user for each application"),
                    new Absence(
                            List.of("listener.name."),
                            "only settings with the prefix ssl. or sasl. can be set per listener"),
                    new Absence(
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
                    new Absence(
                            List.of(
                                    "quota.",
                                    "controller.quota.",
                                    "replication.quota.",
                                    "alter.log.dirs.replication.quota.",
                                    "client.quota.callback.class"),
                            "the quota window is 10 seconds; set quotas for users, client ids and IP addresses with"
                                    + " kafka-configs"),
                    new Absence(
                            List.of(
                                    "create.topic.policy.class.name",
                                    "alter.config.policy.class.name"),
                            "custom policy classes are not loaded: validate topics before you create them"),
                    new Absence(
                            List.of("remote.", "follower.fetch.last.tiered.offset.enable"),
                            "tiered storage is not supported; segments stay on the brokers' local disks"),
                    new Absence(
                            List.of(
                                    "transaction.abort.timed.out.transaction.cleanup.interval.ms",
                                    "transaction.partition.verification.enable",
                                    "transaction.state.log.load.buffer.size",
                                    "add.partitions.to.txn."),
                            "transactions are aborted at their timeout, and partition verification is always enabled"),
                    new Absence(
                            List.of("transaction.two.phase.commit.enable"),
                            "two-phase commit with an external coordinator is not supported"),
                    new Absence(
                            List.of("group.streams."),
                            "streams groups are not supported; use consumer groups"),
                    new Absence(
                            List.of("group.share.", "share."),
                            "brokers manage the state of share groups, and every member reads all partitions"),
                    new Absence(
                            List.of("errors.deadletterqueue.auto.create.topics.enable"),
                            "create the dead-letter topic with errors.deadletterqueue.group.enable=true"),
                    new Absence(
                            List.of("group.coordinator.rebalance.protocols"),
                            "groups always support the classic and consumer protocols"),
                    new Absence(
                            List.of("internal.", "unstable.", "controller.performance."),
                            "it is an internal setting for Kafka development"),
                    new Absence(
                            List.of("telemetry.max.bytes"), "client telemetry is not supported"),
                    new Absence(
                            List.of("cordoned.log.dirs", "config.providers"),
                            "set the value directly, and drain a broker before you empty its disk"));

    private AbsentConfigs() {}

    /** The names and prefixes, grouped by remedy. */
    static Map<String, List<String>> byRemedy() {
        var names = new LinkedHashMap<String, List<String>>();
        ABSENCES.forEach(absence -> names.put(absence.remedy(), absence.names()));
        return names;
    }

    /** What to do instead, or null if the setting is not one of these. */
    static @Nullable String remedy(String name) {
        return ABSENCES.stream()
                .filter(absence -> absence.covers(name))
                .map(Absence::remedy)
                .findFirst()
                .orElse(null);
    }
}
