package io.taffrail.gateway.link;

import io.taffrail.protocol.wire.GroupRebalances;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks the coordinators about groups, and deletes groups, without being a member. */
public interface GroupDirectory {

    /**
     * All groups except share groups; refused when one of the coordinators does not say which it
     * has.
     */
    CompletableFuture<Answer<List<Listed>>> list();

    /** One group; refused with GROUP_ID_NOT_FOUND when there is none of that name. */
    CompletableFuture<Answer<Description>> describe(String group);

    /** Everything that the group has committed. */
    CompletableFuture<Answer<Map<TopicPartition, Long>>> offsets(String group);

    /**
     * Many groups and what they have committed, over the wire with a few requests to each
     * coordinator; each refused as by {@link #describe}.
     */
    CompletableFuture<Map<String, Answer<Standing>>> standings(Collection<String> groups);

    /**
     * How often groups have rebalanced lately, and why. Groups of a coordinator that does not
     * answer are left out. Never fails.
     */
    default CompletableFuture<List<GroupRebalances>> rebalances() {
        return CompletableFuture.completedFuture(List.of());
    }

    /** A group, its members and what it has committed. */
    record Standing(Description description, Map<TopicPartition, Long> committed) {}

    /**
     * Forgets a group and all that it committed; refused with NON_EMPTY_GROUP while a member is in
     * it.
     */
    CompletableFuture<Answer<Forgotten>> delete(String group);

    /**
     * Forgets what the group has committed in these partitions, all or as far as it came; refused
     * with GROUP_SUBSCRIBED_TO_TOPIC while a member reads one of their topics.
     */
    CompletableFuture<Answer<Forgotten>> forget(
            String group, Collection<TopicPartition> partitions);

    /** It is gone. */
    record Forgotten() {
        public static final Forgotten DONE = new Forgotten();
    }

    /**
     * A group in a list.
     *
     * @param state in Kafka's words, such as {@code Stable}
     * @param type in Kafka's words: classic or consumer
     * @param protocolType {@code consumer}, or empty for one that only commits offsets
     */
    record Listed(String group, String state, String type, String protocolType) {}

    /**
     * A group and its members.
     *
     * @param assignor the rule by which partitions are shared out; empty while there is none
     * @param coordinator the node that answered, or -1
     * @param epoch of a group of KIP-848; -1 for a classic one, whose generation is not told
     */
    record Description(
            String group,
            String state,
            String type,
            String protocolType,
            String assignor,
            int coordinator,
            int epoch,
            List<Member> members) {

        /** The member that reads the partition, or null. */
        public @Nullable Member owner(TopicPartition partition) {
            return members.stream()
                    .filter(member -> member.assigned().contains(partition))
                    .findFirst()
                    .orElse(null);
        }

        /** Omits the assigned partitions of all other topics. */
        public Description withTopics(Predicate<String> isKept) {
            List<Member> kept = members.stream().map(each -> each.withTopics(isKept)).toList();
            return new Description(
                    group, state, type, protocolType, assignor, coordinator, epoch, kept);
        }
    }

    /**
     * A member.
     *
     * @param instanceId its static id (KIP-345), or null
     * @param clientHost the address that it was heard from
     */
    record Member(
            String id,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            Set<TopicPartition> assigned) {

        Member withTopics(Predicate<String> isKept) {
            Set<TopicPartition> kept =
                    assigned.stream()
                            .filter(partition -> isKept.test(partition.topic()))
                            .collect(Collectors.toSet());
            return new Member(id, instanceId, clientId, clientHost, kept);
        }
    }
}
