package io.taffrail.kernel.access;

import org.jspecify.annotations.Nullable;

/** Decides who may set another user's credentials, which allows acting as that user. */
public final class CredentialPermissions {

    private CredentialPermissions() {}

    /** Why a caller who may alter the cluster must not set or delete this password, or null. */
    public static @Nullable String passwordRejection(Access access, String user) {
        return access.caller().principal().equals(Principal.user(user))
                ? null
                : rejection(
                        access,
                        user,
                        Operation.ALTER,
                        ResourceKind.CLUSTER,
                        ResourceKind.CLUSTER_NAME);
    }

    /** Why the caller must not create an API key of another user, or null. */
    public static @Nullable String keyRejection(Access access, String user) {
        return rejection(
                access,
                user,
                Operation.CREATE_TOKENS,
                ResourceKind.USER,
                Principal.user(user).toString());
    }

    private static @Nullable String rejection(
            Access access, String user, Operation operation, ResourceKind kind, String name) {
        Principal caller = access.caller().principal();
        if (!access.isGranted(operation, kind, name)) {
            return "%s is not authorized to change the credentials of %s: add an ACL that allows %s on %s %s"
                    .formatted(caller, user, operation, kind, name);
        }
        return access.covers(user)
                ? null
                : "%s is not authorized to change the credentials of %s, who has more permissions: ask a super user"
                        .formatted(caller, user);
    }
}
