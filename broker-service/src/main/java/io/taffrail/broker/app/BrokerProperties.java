package io.taffrail.broker.app;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties of a broker, under {@code taffrail.broker}. docs/reference/settings.md shows these
 * comments.
 *
 * @param nodeId the broker id, 0 to 999; unique for each broker
 * @param host the address to listen on; on loopback, other machines cannot connect
 * @param port the Kafka port; 0 picks a free port
 * @param advertisedHost the host name advertised to clients; defaults to the listening address
 * @param advertisedPort the port advertised to clients; 0 for the listening port
 * @param furtherListeners additional listeners, each {@code NAME://host:port}, for clients that
 *     reach the broker by another name. Clients receive the addresses that all nodes advertise for
 *     the listener they use, so every broker and gateway needs the same listener names
 * @param furtherAdvertised the advertised addresses of the additional listeners, in the same form;
 *     defaults to their listening addresses
 * @param rack the broker's rack, used to spread replicas
 * @param logDirectories the log directories, one per disk
 * @param controllers all controllers, as host:port
 * @param loops the number of threads that write to logs; 0 for one per two CPUs, up to 4, or up to
 *     16 with a larger heap
 * @param maintenanceMs how often deferred syncs and checkpoints run, in milliseconds
 * @param diskFreeBytesMin the free disk space, in bytes, below which a log directory rejects
 *     producers; -1 for a sixteenth of the disk, up to 64 MB. Any amount above that default is
 *     reported as used space
 * @param pieceBytes how many bytes of a busy log are written and synced at a time, from 512 to 16
 *     MB. Larger pieces need fewer syncs, but delay other writes for longer
 * @param acceptLoss tokens from start-up errors about a missing disk, an older copy or older
 *     metadata. Each token overrides that one error and accepts the data loss that it describes
 *     (docs/guides/recovery.md)
 * @param kafka Kafka broker settings, such as {@code num.partitions}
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
        @DefaultValue("-1") long diskFreeBytesMin,
        @DefaultValue("1048576") int pieceBytes,
        @DefaultValue List<String> acceptLoss,
        @DefaultValue Map<String, String> kafka) {}
