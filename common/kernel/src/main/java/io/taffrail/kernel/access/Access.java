package io.taffrail.kernel.access;

/** The current permissions of one caller. Thread-safe. */
public interface Access {

    Caller caller();

    /**
     * @param name the resource's name; {@link ResourceKind#CLUSTER_NAME} for the cluster
     */
    boolean allows(Operation operation, ResourceKind kind, String name);

    /**
     * Whether the caller may perform the operation on at least one possible resource of that kind.
     */
    boolean allowsAny(Operation operation, ResourceKind kind);

    /** Like {@link #allows}, but the absence of ACLs is not enough. */
    default boolean isGranted(Operation operation, ResourceKind kind, String name) {
        return isUnlimited();
    }

    /** Whether an ACL explicitly denies the operation, as opposed to no ACL allowing it. */
    default boolean isDenied(Operation operation, ResourceKind kind, String name) {
        return false;
    }

    /** Whether the caller has, or can grant itself, every permission of that user. */
    default boolean covers(String user) {
        return isUnlimited();
    }

    /** Like {@link #allows}, for the cluster itself. */
    default boolean allowsOnCluster(Operation operation) {
        return allows(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
    }

    /** Whether the caller has every permission, so that no check is needed. */
    default boolean isUnlimited() {
        return false;
    }

    static Access unrestricted(Caller caller) {
        return new UnrestrictedAccess(caller);
    }
}
