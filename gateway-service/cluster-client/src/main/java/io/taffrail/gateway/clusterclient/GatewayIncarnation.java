package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a gateway, which starts with its registration. The gateway's requests carry it
 * in their client id, which Kafka's group member records store. A group coordinator therefore
 * knows, even after a reload, which members are streams of which gateway, and that they ended with
 * it.
 *
 * @param epoch the registration's index in the metadata log. Unlike an id chosen by the process, it
 *     distinguishes an incarnation that has ended from one that is not in this node's image yet
 */
public record GatewayIncarnation(int nodeId, long epoch) {

    private static final String PREFIX = "gateway-";
    private static final Pattern CLIENT_ID = Pattern.compile(PREFIX + "(\\d{1,9})@(\\d{1,18})");

    /** The client id of a gateway that has not registered yet. */
    public static String unregisteredClientId(int nodeId) {
        return PREFIX + nodeId;
    }

    public String clientId() {
        return PREFIX + nodeId + "@" + epoch;
    }

    /** Null if the client is not a gateway, or had not registered. */
    public static @Nullable GatewayIncarnation of(String clientId) {
        Matcher matcher = CLIENT_ID.matcher(clientId);
        return matcher.matches()
                ? new GatewayIncarnation(
                        Integer.parseInt(matcher.group(1)), Long.parseLong(matcher.group(2)))
                : null;
    }

    /**
     * Whether this incarnation is fenced, unregistered or replaced by a new registration. False if
     * the image is older than the registration.
     */
    public boolean isInactive(MetadataImage image) {
        return image.appliedIndex() >= epoch && !isServing(image);
    }

    /**
     * Whether this incarnation ended between the two images. A newly registered gateway is fenced
     * until its first heartbeat, which does not count as ending.
     */
    public boolean endsBetween(MetadataImage before, MetadataImage now) {
        return isInactive(now) && (!isRegistered(now) || isServing(before));
    }

    private boolean isServing(MetadataImage image) {
        NodeImage node = image.node(nodeId);
        return node != null && node.epoch() == epoch && !node.fenced();
    }

    private boolean isRegistered(MetadataImage image) {
        NodeImage node = image.node(nodeId);
        return node != null && node.epoch() == epoch;
    }
}
