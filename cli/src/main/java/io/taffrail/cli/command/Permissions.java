package io.taffrail.cli.command;

import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** The permission checks of a dry run, where Kafka's API has no validate-only flag. */
public final class Permissions {

    private Permissions() {}

    public static void requireOnCluster(Admin admin, AclOperation operation) {
        var options = new DescribeClusterOptions().includeAuthorizedOperations(true);
        require(
                Futures.get(admin.describeCluster(options).authorizedOperations()),
                operation,
                "the cluster");
    }

    public static void require(TopicDescription topic, AclOperation operation) {
        require(topic.authorizedOperations(), operation, "topic " + topic.name());
    }

    /**
     * @param allowed null if the broker does not report it
     */
    public static void require(
            @Nullable Set<AclOperation> allowed, AclOperation operation, String resource) {
        if (allowed != null && !allowed.contains(operation)) {
            throw new CommandFailure(
                    "The user is not authorized to %s %s. Add an ACL with `taffrail acl add`."
                            .formatted(operation, resource));
        }
    }
}
