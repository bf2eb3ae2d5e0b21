package io.taffrail.kernel.balance;

import io.taffrail.kernel.config.RebalanceConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@link RebalanceConfigs#MEMBERS}: a process with all three roles. Entries are only
 * appended. The first entry with a broker id owns that id, and the last with an address owns that
 * address.
 *
 * @param port of its controller's quorum listener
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
                .filter(each -> each.host.equals(host) && Objects.equals(each.port, port))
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

    public String encode() {
        return brokerId + "@" + host + ":" + port;
    }
}
