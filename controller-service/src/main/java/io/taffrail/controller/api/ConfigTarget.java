package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.kernel.access.Creator;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigCatalogue;
import io.taffrail.kernel.config.DeadLetterPermissions;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * A resource whose configuration is changed, as AlterConfigs and IncrementalAlterConfigs identify
 * it.
 *
 * @param type Kafka's code: 2 topic, 4 broker, 32 group
 */
record ConfigTarget(byte type, String name) {

    private static final long TIMEOUT_MS = 30_000;
    private static final byte TOPIC = 2;
    private static final byte BROKER = 4;
    private static final byte CLIENT_METRICS = 16;
    private static final byte GROUP = 32;

    CompletableFuture<CommandReply> alter(
            Proposer proposer,
            Exchange exchange,
            List<ConfigEdit> edits,
            boolean replacesAll,
            boolean validateOnly) {
        String principal = Proposer.principal(exchange);
        return switch (type) {
            case TOPIC ->
                    alter(
                            proposer,
                            principal,
                            ConfigResource.topic(name),
                            canonical(TopicConfigs.all(), edits),
                            replacesAll,
                            validateOnly);
            case BROKER ->
                    alter(
                            proposer,
                            principal,
                            new ConfigResource(ConfigResource.Type.BROKER, name),
                            canonical(BrokerConfigs.all(), edits),
                            replacesAll,
                            validateOnly);
            case GROUP ->
                    edits.stream()
                                    .anyMatch(edit ->
                                            edit.key().equals(DeadLetterPermissions.CREATOR)
                                                    && edit.operation()
                                                            != ConfigEdit.Operation.DELETE)
                            ? rejected(
                                    DeadLetterPermissions.CREATOR
                                            + " cannot be set: it records who set the dead-letter topic")
                            : alter(
                                    proposer,
                                    principal,
                                    ConfigResource.group(name),
                                    withCreator(
                                            proposer,
                                            exchange,
                                            canonical(GroupConfigs.all(), edits)),
                                    replacesAll,
                                    validateOnly);
            case CLIENT_METRICS ->
                    rejected(
                            "client metrics subscriptions are not supported: read node metrics at /metrics");
            default ->
                    rejected(
                            "resource type %d has no configuration: use %d (topic), %d (broker) or %d (group)"
                                    .formatted(type, TOPIC, BROKER, GROUP));
        };
    }

    private static CompletableFuture<CommandReply> alter(
            Proposer proposer,
            String principal,
            ConfigResource resource,
            List<ConfigEdit> edits,
            boolean replacesAll,
            boolean validateOnly) {
        Set<String> keys = new HashSet<>();
        for (ConfigEdit edit : edits) {
            if (!keys.add(edit.key())) {
                return rejected("%s is listed more than once".formatted(edit.key()));
            }
        }
        return proposer.submit(
                new AlterConfigs(resource, edits, replacesAll),
                principal,
                TIMEOUT_MS,
                validateOnly);
    }

    /** The creator is deleted only together with the dead-letter topic. */
    private static List<ConfigEdit> withCreator(
            Proposer proposer, Exchange exchange, List<ConfigEdit> edits) {
        var all = new ArrayList<>(edits);
        all.removeIf(edit -> edit.key().equals(DeadLetterPermissions.CREATOR));
        if (DeadLetterPermissions.areAffectedBy(all.stream().map(ConfigEdit::key).toList())) {
            var creator = new Creator(exchange.access().caller(), proposer.nowMs());
            all.add(
                    new ConfigEdit(
                            DeadLetterPermissions.CREATOR,
                            ConfigEdit.Operation.SET,
                            creator.encode()));
        }
        return all;
    }

    /**
     * Values are normalized before they are logged, so that every release replays them identically.
     */
    private static List<ConfigEdit> canonical(ConfigCatalogue catalogue, List<ConfigEdit> edits) {
        return edits.stream()
                .map(edit -> {
                    String value = edit.value();
                    return value == null
                            ? edit
                            : new ConfigEdit(
                                    edit.key(),
                                    edit.operation(),
                                    catalogue.canonical(edit.key(), value));
                })
                .toList();
    }

    private static CompletableFuture<CommandReply> rejected(String message) {
        return CompletableFuture.completedFuture(
                Rejected.because(ErrorCode.INVALID_REQUEST, "%s", message));
    }
}
