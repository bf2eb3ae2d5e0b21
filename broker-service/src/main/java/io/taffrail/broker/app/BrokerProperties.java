package io.taffrail.broker.app;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties of a broker, under {@code taffrail.broker}. docs/SETTINGS.md shows these comments.
 *
 * @param nodeId who it is: 0 to 999, different for each broker
 * @param host the address to listen on; with loopback no other machine can connect
 * @param port the Kafka port; 0 takes a free one
 * @param advertisedHost where clients are told to find it; by default the address it listens on
 * @param advertisedPort where clients are told to find it; 0 for the port that it listens on
 * @param furtherListeners beside the one above, each {@code NAME://host:port}: for clients that
 *     know the broker by another name, since clients of one are told the addresses that all nodes
 *     advertise for it; every broker and gateway needs the same names
 * @param furtherAdvertised where those are found by clients, in the same form; by default where
 *     they listen
 * @param rack where it stands, for spreading replicas
 * @param logDirectories where logs are kept, one for each disk
 * @param controllers every controller, as host:port
 * @param loops threads that write to logs; 0 for one for each two processors, and at most 4
 * @param maintenanceMs how often late syncs and checkpoints run, in milliseconds
 * @param acceptLoss tokens from start-up errors about a missing disk, an older copy or older
 *     metadata. Each overrides that one error, at the cost of the data that it names (RECOVERY.md)
 * @param kafka Kafka's own broker settings, such as {@code num.partitions}
 */
@ConfigurationProperties("taffrail.broker")
public record BrokerProperties(
        @DefaultValue("1") int nodeId,
        @DefaultValue("127.0.0.1") String host,
        @DefaultValue("9092") int port,
        @Nullable String advertisedHost,
        @DefaultValue("0") int advertisedPort,
        @DefaultValue List<String> furtherListeners,
        @DefaultValue List<String> furtherAdvertised,
        @Nullable String rack,
        @DefaultValue("data/broker") List<Path> logDirectories,
        @DefaultValue("127.0.0.1:9093") List<String> controllers,
        @DefaultValue("0") int loops,
        @DefaultValue("5000") long maintenanceMs,
        @DefaultValue List<String> acceptLoss,
        @DefaultValue Map<String, String> kafka) {}
