package io.taffrail.kernel.balance;

import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@link RebalanceConfigs#MEMBERS}: a process with all three roles. Entries are only
 * appended. The first entry with a broker ID owns that ID, and the last with an address owns that
 * address.
 *
 * @param port the port of its controller's quorum listener
 */
public record JoinedNode(int brokerId, String host, int port) {

    private static final Pattern FORMAT = Pattern.compile("(\\d{1,3})@(.+):(\\d{1,5})");

    /** In the order in which they were appended. */
    public static List<JoinedNode> all(MetadataImage image) {
        String list =
                image.configs(ConfigResource.ALL_BROKERS)
                        .getOrDefault(RebalanceConfigs.MEMBERS, "");
        return Arrays.stream(list.split(","))
                .map(FORMAT::matcher)
                .filter(Matcher::matches)
                .map(entry ->
                        new JoinedNode(
                                Integer.parseInt(entry.group(1)),
                                entry.group(2),
                                Integer.parseInt(entry.group(3))))
                .toList();
    }

    /** The broker that shares its process with the controller at this quorum address. */
    public static Optional<Integer> brokerAt(
            MetadataImage image, @Nullable String host, @Nullable Integer port) {
        return all(image).reversed().stream()
                .filter(each -> each.isAt(host, port))
                .map(JoinedNode::brokerId)
                .findFirst();
    }

    /** The node of the other role that shares this node's Kafka listener, and so its process. */
    public static Optional<NodeImage> sibling(MetadataImage image, NodeImage node) {
        return image.nodes().stream()
                .filter(other -> other.role() != node.role())
                .filter(other ->
                        other.endpoints().stream()
                                .anyMatch(at ->
                                        at.listener().equals(Endpoint.KAFKA)
                                                && node.endpoints().contains(at)))
                .findFirst();
    }

    /** The nodes that have reserved an id, but whose broker has not registered. */
    public static List<JoinedNode> pending(MetadataImage image) {
        var owners = new LinkedHashMap<Integer, JoinedNode>();
        all(image).forEach(each -> owners.putIfAbsent(each.brokerId, each));
        owners.keySet()
                .removeIf(id ->
                        image.node(id) != null || RebalanceConfigs.isDecommissioned(image, id));
        return List.copyOf(owners.values());
    }

    /** The id that an earlier attempt to join from this address has reserved. */
    public static Optional<Integer> reservedAt(MetadataImage image, String host, int port) {
        return brokerAt(image, host, port)
                .filter(id -> pending(image).contains(new JoinedNode(id, host, port)));
    }

    public boolean isAt(@Nullable String otherHost, @Nullable Integer otherPort) {
        return host.equals(otherHost) && Objects.equals(port, otherPort);
    }

    public String encode() {
        return brokerId + "@" + host + ":" + port;
    }
}
