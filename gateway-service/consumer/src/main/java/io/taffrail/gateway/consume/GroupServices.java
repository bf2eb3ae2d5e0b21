package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.RecordSink;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services that group members use.
 *
 * @param loop runs the tasks of all members
 * @param ids generates random ids
 */
public record GroupServices(
        GroupCalls calls,
        Subscriptions subscriptions,
        OpenStreams streams,
        Loop loop,
        Clock clock,
        Supplier<UUID> ids) {

    /**
     * Resolves the start position of a subscription. Blocks.
     *
     * @param group null for a subscription without a group
     */
    public CallResult<ReaderStart> resolve(
            SubscribeOptions options, @Nullable GroupOptions group, Credit credit) {
        if (group == null) {
            return subscriptions.open(options, credit).map(ReaderStart.Alone::new);
        }
        return CallResult.of(resolveMember(options, group, credit));
    }

    public ReaderStart.Member resolveMember(
            SubscribeOptions options, GroupOptions group, Credit credit) {
        var firstOffsets = new FirstOffsets(subscriptions, options.from(), options.isolation());
        firstOffsets.subscribe(options.topics());
        return new ReaderStart.Member(group, firstOffsets, credit);
    }

    /**
     * Creates a stream of the partitions that the group assigns. It runs when its {@code start} is
     * called.
     */
    public GroupSubscription open(
            SubscribeOptions options,
            ReaderStart.Member start,
            RecordSink sink,
            GroupSubscription.AssignmentListener notices) {
        return new GroupSubscription(this, options, start, sink, notices);
    }

    String newMemberId() {
        return ids.get().toString();
    }
}
