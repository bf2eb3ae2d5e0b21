package io.taffrail.kernel.access;

/** What one caller may do at this moment. Any thread may ask. */
public interface Access {

    Caller caller();

    /**
     * @param name the resource's name; {@link ResourceKind#CLUSTER_NAME} for the cluster
     */
    boolean allows(Operation operation, ResourceKind kind, String name);

    /** Whether there can be a resource of that kind with which the caller may do that. */
    boolean allowsAny(Operation operation, ResourceKind kind);

    /** As {@link #allows}, but the absence of ACLs is not enough. */
    default boolean isGranted(Operation operation, ResourceKind kind, String name) {
        return isUnlimited();
    }

    /** Whether an ACL denies it, which the absence of a permission does not. */
    default boolean isDenied(Operation operation, ResourceKind kind, String name) {
        return false;
    }

    /** Whether the caller has, or can grant itself, every permission of that user. */
    default boolean covers(String user) {
        return isUnlimited();
    }

    /** As {@link #allows}, for the cluster itself. */
    default boolean allowsOnCluster(Operation operation) {
        return allows(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    /** Whether there is nothing that the caller may not do: then no question needs to be asked. */
    default boolean isUnlimited() {
        return false;
    }

    static Access toEverything(Caller caller) {
        return new ToEverything(caller);
    }
}
