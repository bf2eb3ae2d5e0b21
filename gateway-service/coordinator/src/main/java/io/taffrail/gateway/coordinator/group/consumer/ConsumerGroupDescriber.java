package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.gateway.coordinator.group.assign.Assignor;
import io.taffrail.gateway.coordinator.group.consumer.ConsumerGroupDescription.Member;
import java.util.List;

/** Builds the descriptions of KIP-848 groups. */
final class ConsumerGroupDescriber {

    private ConsumerGroupDescriber() {}

    static ConsumerGroupDescription of(ConsumerGroup group, List<Assignor> offered) {
        List<Member> members =
                group.members().stream()
                        .map(m ->
                                new Member(
                                        m.id(),
                                        m.epoch(),
                                        m.subscription(),
                                        m.assignment().held(),
                                        group.target(m.id())))
                        .toList();
        return new ConsumerGroupDescription(
                group.id(),
                group.state(),
                group.epoch(),
                group.targetEpoch(),
                group.assignor(offered).name(),
                members);
    }
}
