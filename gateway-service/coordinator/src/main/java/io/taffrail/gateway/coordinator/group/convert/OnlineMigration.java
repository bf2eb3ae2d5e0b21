package io.taffrail.gateway.coordinator.group.convert;

import io.taffrail.gateway.coordinator.Reply;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.Groups;
import io.taffrail.gateway.coordinator.group.MigrationPolicy;
import io.taffrail.gateway.coordinator.group.classic.ClassicGroup;
import io.taffrail.gateway.coordinator.group.classic.ClassicProtocol;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest;
import io.taffrail.gateway.coordinator.group.classic.JoinResult;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerGroup;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerMember;
import io.taffrail.gateway.coordinator.group.consumer.Conversions;
import io.taffrail.gateway.coordinator.group.consumer.Heartbeat;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Converts the groups of a coordinator partition between the classic and consumer protocols. */
public final class OnlineMigration implements Conversions {

    private final ClassicProtocol classic;
    private final Supplier<GroupSettings> settings;
    private final Upgrade upgrade;

    /**
     * @param groups the partition's groups
     * @param classic the protocol that groups are upgraded from and downgraded to
     */
    public OnlineMigration(
            Groups groups, ClassicProtocol classic, Supplier<GroupSettings> settings) {
        this.classic = classic;
        this.settings = settings;
        this.upgrade = new Upgrade(groups, settings);
    }

    @Override
    public MigrationPolicy policy() {
        return settings.get().migrationPolicy();
    }

    @Override
    public @Nullable Rejection validateUpgrade(
            String groupId, GroupMembership other, Heartbeat joining) {
        return upgrade.validate(classic(groupId, other), joining);
    }

    @Override
    public boolean upgrade(String groupId, GroupMembership other, Turn<GroupEntry> turn) {
        return upgrade.convert(classic(groupId, other), turn);
    }

    private static ClassicGroup classic(String groupId, GroupMembership membership) {
        if (membership instanceof ClassicGroup group) {
            return group;
        }
        throw new IllegalStateException(
                "group %s uses %s and cannot be migrated".formatted(groupId, membership.type()));
    }

    @Override
    public boolean canDowngrade(List<ConsumerMember> remaining) {
        return Downgrade.isPossible(remaining, settings.get());
    }

    @Override
    public void downgrade(ConsumerGroup group, Turn<GroupEntry> turn) {
        Downgrade.convert(group, classic, turn);
    }

    @Override
    public void rejoin(ClassicRequest.Join join, Reply<JoinResult> reply, Turn<GroupEntry> turn) {
        classic.join(join, reply, turn);
    }
}
