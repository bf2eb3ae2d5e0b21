package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.ALTER;
import static io.taffrail.kernel.access.Operation.ALTER_CONFIGS;
import static io.taffrail.kernel.access.Operation.CLUSTER_ACTION;
import static io.taffrail.kernel.access.Operation.CREATE;
import static io.taffrail.kernel.access.Operation.DELETE;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.DESCRIBE_CONFIGS;
import static io.taffrail.kernel.access.Operation.IDEMPOTENT_WRITE;
import static io.taffrail.kernel.access.Operation.READ;
import static io.taffrail.kernel.access.Operation.WRITE;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import java.util.Arrays;
import java.util.List;

/** The authorized operations that a client can request (KIP-430), as one bit per operation. */
public final class AuthorizedOperations {

    /** The value in a response if the client did not request the operations. */
    public static final int OMITTED = Integer.MIN_VALUE;

    private static final List<Operation> OF_TOPIC =
            List.of(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);

    private static final List<Operation> OF_GROUP =
            List.of(READ, DESCRIBE, DELETE, DESCRIBE_CONFIGS, ALTER_CONFIGS);

    private static final List<Operation> OF_CLUSTER =
            List.of(
                    CREATE,
                    ALTER,
                    DESCRIBE,
                    CLUSTER_ACTION,
                    DESCRIBE_CONFIGS,
                    ALTER_CONFIGS,
                    IDEMPOTENT_WRITE);

    private AuthorizedOperations() {}

    public static int ofTopic(Access access, String topic) {
        return bits(access, OF_TOPIC, ResourceKind.TOPIC, topic);
    }

    public static int ofGroup(Access access, String groupId) {
        return bits(access, OF_GROUP, ResourceKind.GROUP, groupId);
    }

    /** None for a client that may not describe the cluster. */
    public static int ofCluster(Access access) {
        return access.allowsOnCluster(DESCRIBE)
                ? bits(access, OF_CLUSTER, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME)
                : 0;
    }

    /** Decodes the bit field of a response. */
    public static List<Operation> of(int bits) {
        return Arrays.stream(Operation.values())
                .filter(operation -> (bits & 1 << operation.code()) != 0)
                .toList();
    }

    private static int bits(
            Access access, List<Operation> operations, ResourceKind kind, String name) {
        int bits = 0;
        for (Operation operation : operations) {
            if (access.allows(operation, kind, name)) {
                bits |= 1 << operation.code();
            }
        }
        return bits;
    }
}
