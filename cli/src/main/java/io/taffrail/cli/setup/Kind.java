package io.taffrail.cli.setup;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares and exports the resources of one section. */
interface Kind {

    /** Adds the steps for the section's entries, and for pruning. It changes nothing. */
    void plan(Planning planning) throws InterruptedException;

    /** The entries that recreate the cluster's resources, in an order that depends only on them. */
    List<Map<String, @Nullable Object>> export(Exporting exporting) throws InterruptedException;

    static Kind of(Section section) {
        return switch (section) {
            case TOPICS -> new Topics();
            case USER_GROUPS -> new UserGroups();
            case ACLS -> new Acls();
            case QUOTAS -> new Quotas();
            case SCHEMAS -> new Schemas();
            case QUEUES -> new Queues();
            case WEBHOOKS -> new Webhooks();
            case INBOUND -> new InboundEndpoints();
            case CONNECTORS -> new ConnectorSetup();
        };
    }
}
