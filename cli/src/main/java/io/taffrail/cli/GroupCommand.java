package io.taffrail.cli;

import static io.taffrail.cli.command.Output.column;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.cli.command.DeletionOptions;
import io.taffrail.cli.command.Futures;
import io.taffrail.cli.command.Output;
import io.taffrail.cli.command.Permissions;
import io.taffrail.cli.command.TargetCluster;
import io.taffrail.cli.gateway.LossCommand;
import io.taffrail.plan.Effect;
import io.taffrail.plan.MirroredChanges;
import io.taffrail.plan.OffsetToken;
import io.taffrail.plan.Plan;
import io.taffrail.plan.PlannedPartition;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code taffrail group list|describe|reset|delete}. */
@Command(
        name = "group",
        description = "List, describe, reset and delete consumer groups.",
        subcommands = GroupResetCommand.class)
final class GroupCommand {

    @Command(name = "list", description = "List consumer groups.", mixinStandardHelpOptions = true)
    int list(@Mixin TargetCluster cluster, @Mixin Output output)
            throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.admin()) {
            var groups = new TreeMap<String, GroupListing>();
            admin.listGroups().all().get().stream()
                    .filter(group -> group.type().orElse(null) != GroupType.SHARE)
                    .forEach(group -> groups.put(group.groupId(), group));
            List<Output.Column<GroupListing>> columns =
                    List.of(
                            column("GROUP", GroupListing::groupId),
                            column("STATE", GroupCommand::state),
                            column("TYPE", GroupCommand::type),
                            column("PROTOCOL", GroupListing::protocol));
            if (output.isForTerminal()) {
                Overviews.printGroups(admin, groups, columns);
            } else {
                output.list(groups.values(), GroupCommand::json, columns);
            }
        }
        return 0;
    }

    private static Map<String, Object> json(GroupListing group) {
        var json = new LinkedHashMap<String, Object>();
        json.put("group", group.groupId());
        json.put("state", state(group));
        json.put("type", type(group));
        json.put("protocol", group.protocol());
        return json;
    }

    private static String state(GroupListing group) {
        return group.groupState().map(GroupState::toString).orElse("Unknown");
    }

    private static String type(GroupListing group) {
        return group.type().map(Object::toString).orElse("Unknown");
    }

    @Command(
            name = "describe",
            description = "Show a group's members, offsets and lag.",
            mixinStandardHelpOptions = true)
    int describe(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "GROUP", description = "The group id.") String name)
            throws ExecutionException, InterruptedException {
        try (Admin admin = cluster.admin()) {
            Optional<List<JsonNode>> losses = LossCommand.ofGroup(cluster, name);
            // First, because a group whose offsets have expired no longer exists.
            if (!output.isJson()) {
                losses.orElse(List.of())
                        .forEach(loss -> output.print(Map.of(), LossCommand.sentence(loss)));
            }
            ConsumerGroupDescription group = group(admin, name);
            Map<TopicPartition, MemberDescription> readers = readers(group);
            Map<TopicPartition, GroupLag.Lag> lags =
                    GroupLag.of(
                            admin,
                            cluster.properties(),
                            Committed.of(admin, name),
                            readers.keySet(),
                            nowMs());
            if (output.isJson()) {
                Map<String, Object> json = json(group, readers, lags);
                losses.ifPresent(known ->
                        json.put("losses", known.stream().map(LossCommand::json).toList()));
                Output.json(json);
            } else {
                print(group, readers, lags);
            }
        }
        return 0;
    }

    private static void print(
            ConsumerGroupDescription group,
            Map<TopicPartition, MemberDescription> readers,
            Map<TopicPartition, GroupLag.Lag> lags) {
        var head = new LinkedHashMap<String, Object>();
        head.put("group", group.groupId());
        head.put("state", group.groupState());
        head.put("type", group.type());
        head.put("members", group.members().size());
        head.put("coordinator", group.coordinator().idString());
        Output.lines(head);
        List<List<String>> rows = new ArrayList<>();
        lags.forEach((partition, lag) -> {
            MemberDescription reader = readers.get(partition);
            rows.add(
                    List.of(
                            partition.topic(),
                            Integer.toString(partition.partition()),
                            lag.committed() == null ? "-" : lag.committed().toString(),
                            Long.toString(lag.endOffset()),
                            Long.toString(lag.records()),
                            seconds(lag),
                            reader == null ? "-" : reader.consumerId(),
                            reader == null ? "-" : reader.host()));
        });
        Output.table(
                List.of("TOPIC", "PARTITION", "OFFSET", "END", "LAG", "SECONDS", "MEMBER", "HOST"),
                rows);
    }

    private static String seconds(GroupLag.Lag lag) {
        return lag.ageMs() < 0 ? "?" : String.format("%.1f", lag.ageMs() / 1e3);
    }

    private static Map<String, Object> json(
            ConsumerGroupDescription group,
            Map<TopicPartition, MemberDescription> readers,
            Map<TopicPartition, GroupLag.Lag> lags) {
        var offsets = new ArrayList<Map<String, Object>>();
        lags.forEach((partition, lag) -> {
            MemberDescription reader = readers.get(partition);
            var row = new LinkedHashMap<String, @Nullable Object>();
            row.put("topic", partition.topic());
            row.put("partition", partition.partition());
            row.put("offset", lag.committed());
            row.put("end_offset", lag.endOffset());
            row.put("lag", lag.records());
            row.put("lag_seconds", lag.ageMs() < 0 ? null : lag.ageMs() / 1e3);
            row.put("member", reader == null ? null : reader.consumerId());
            offsets.add(row);
        });
        var json = new LinkedHashMap<String, Object>();
        json.put("group", group.groupId());
        json.put("state", group.groupState().toString());
        json.put("type", group.type().toString());
        json.put("members", group.members().stream().map(MemberDescription::consumerId).toList());
        json.put("offsets", offsets);
        return json;
    }

    /** An active member would continue at its own position and overwrite the new offsets. */
    static ConsumerGroupDescription requireInactive(
            Admin admin, String name, AclOperation operation) {
        ConsumerGroupDescription group = group(admin, name);
        Permissions.require(group.authorizedOperations(), operation, "group " + name);
        int members = group.members().size();
        if (members > 0) {
            throw new CommandFailure(
                    "Group "
                            + name
                            + " is active. Stop its "
                            + members
                            + (members == 1 ? " consumer" : " consumers")
                            + " and retry.");
        }
        return group;
    }

    @Command(
            name = "delete",
            description = "Delete inactive groups and their committed offsets.",
            mixinStandardHelpOptions = true)
    int delete(
            @Mixin TargetCluster cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "GROUP", arity = "1..*", description = "The group ids.")
                    List<String> groups,
            @Mixin DeletionOptions planned)
            throws ExecutionException, InterruptedException {
        boolean dryRun = planned.isDryRun();
        try (Admin admin = cluster.admin()) {
            Set<String> names = new LinkedHashSet<>(groups);
            List<Map<String, @Nullable Object>> targets = new ArrayList<>();
            List<Effect> effects = new ArrayList<>();
            for (String name : names) {
                ConsumerGroupDescription group = requireInactive(admin, name, AclOperation.DELETE);
                Map<PlannedPartition, Long> offsets = new AdminView(admin, true).committed(name);
                targets.add(
                        Plan.target(
                                "consumer_group_id",
                                name,
                                "offsets",
                                new OffsetToken(offsets, Map.of()).toString()));
                effects.add(Effect.ofGroupDeletion(name, offsets));
                if (MirroredTopics.copiedTopic(admin, group, offsets.keySet()).isPresent()) {
                    effects.add(MirroredChanges.ofDeletion("Group " + name));
                }
            }
            if ((dryRun || planned.isInteractive()) && TopicEffects.hasAuthorizer(admin)) {
                effects.add(Effect.HIDDEN_OFFSETS);
            }
            Consumer<String> report =
                    name -> {
                        output.print(
                                planned.json(
                                        Map.of(
                                                "group",
                                                name,
                                                dryRun ? "would_delete" : "deleted",
                                                true)),
                                (dryRun ? "would delete " : "deleted ") + name);
                    };
            if (planned.confirm(new Plan("delete_group", targets).withEffects(() -> effects))) {
                Futures.forEach(
                        names, admin.deleteConsumerGroups(names).deletedGroups()::get, report);
            } else {
                names.forEach(report);
            }
        }
        return 0;
    }

    private static ConsumerGroupDescription group(Admin admin, String name) {
        var options = new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true);
        try {
            return Objects.requireNonNull(
                    Futures.get(admin.describeConsumerGroups(List.of(name), options).all())
                            .get(name));
        } catch (GroupIdNotFoundException notFound) {
            try {
                var request = StreamsGroups.request(admin, List.of(name), null).get(name);
                return StreamsGroups.asConsumers(
                        admin, Futures.get(Objects.requireNonNull(request)));
            } catch (GroupIdNotFoundException | UnsupportedVersionException _) {
                throw notFound;
            }
        }
    }

    private static Map<TopicPartition, MemberDescription> readers(ConsumerGroupDescription group) {
        Map<TopicPartition, MemberDescription> readers = new HashMap<>();
        for (MemberDescription member : group.members()) {
            member.assignment()
                    .topicPartitions()
                    .forEach(partition -> readers.put(partition, member));
        }
        return readers;
    }

    private static long nowMs() {
        return Clock.systemUTC().millis();
    }
}
