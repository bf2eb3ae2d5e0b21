package io.taffrail.kernel.access;

import org.jspecify.annotations.Nullable;

/** Decides which history entries are visible to a user who may describe the cluster. */
public final class HistoryPermissions {

    private HistoryPermissions() {}

    public static boolean maySee(Access access, String resourceType, String name) {
        return switch (resourceType) {
            case "GROUP" -> access.allows(Operation.DESCRIBE, ResourceKind.GROUP, name);
            case "TRANSACTION" ->
                    access.allows(Operation.DESCRIBE, ResourceKind.TRANSACTIONAL_ID, name);
            default -> {
                String topic = topicOf(resourceType, name);
                yield topic == null || access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, topic);
            }
        };
    }

    /** The topic whose ACLs govern that resource, if there is one. */
    public static @Nullable String topicOf(String resourceType, String name) {
        return switch (resourceType) {
            case "TOPIC" -> name;
            case "PARTITION" -> name.replaceFirst("-\\d+$", "");
            case "SUBJECT" ->
                    name.replaceFirst("^:\\.[^:]*:", "").replaceFirst("(?<=.)-(key|value)$", "");
            default -> null;
        };
    }
}
