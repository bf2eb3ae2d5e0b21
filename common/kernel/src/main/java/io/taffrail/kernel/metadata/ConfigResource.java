package io.taffrail.kernel.metadata;

/**
 * The resource that a setting belongs to.
 *
 * @param name the topic or group name, or the node ID in decimal; empty for all brokers and for the
 *     controllers
 */
public record ConfigResource(Type type, String name) implements Comparable<ConfigResource> {

    /** The types of resources that have settings. */
    public enum Type {
        TOPIC,
        BROKER,
        GROUP,
        CONTROLLER
    }

    /** The cluster-wide defaults of all brokers. */
    public static final ConfigResource ALL_BROKERS = new ConfigResource(Type.BROKER, "");

    /**
     * The settings in the controllers' properties files. The active controller publishes them, so
     * that all nodes use the same values where they must agree.
     */
    public static final ConfigResource CONTROLLERS = new ConfigResource(Type.CONTROLLER, "");

    public static ConfigResource topic(String name) {
        return new ConfigResource(Type.TOPIC, name);
    }

    public static ConfigResource broker(int nodeId) {
        return new ConfigResource(Type.BROKER, Integer.toString(nodeId));
    }

    public static ConfigResource group(String groupId) {
        return new ConfigResource(Type.GROUP, groupId);
    }

    @Override
    public int compareTo(ConfigResource other) {
        int byType = type.compareTo(other.type);
        return byType != 0 ? byType : name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return switch (type) {
            case TOPIC -> "topic " + name;
            case BROKER -> name.isEmpty() ? "all brokers" : "broker " + name;
            case GROUP -> "group " + name;
            case CONTROLLER -> "the controllers' configuration files";
        };
    }
}
