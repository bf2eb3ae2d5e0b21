package io.taffrail.protocol.security;

import org.jspecify.annotations.Nullable;

/**
 * How the nodes of a cluster authenticate each other.
 *
 * @param clusterSecret the secret that all nodes share; null if nodes do not authenticate
 * @param processSecret the secret of a process that runs a whole cluster and needs no secret file;
 *     used if the settings require node authentication
 * @param isTransition whether this node still accepts nodes and clients without the encryption and
 *     authentication that its listeners require, while a cluster is being migrated
 */
public record NodeTrust(
        @Nullable NodeSecret clusterSecret,
        @Nullable NodeSecret processSecret,
        boolean isTransition) {

    /** The default without any settings. */
    public static final NodeTrust NONE = new NodeTrust(null, null, false);
}
