package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Accepted;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.GroupList;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.GroupListChanged;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stores the groups of sessions and tokens. Each new list removes those that have expired. */
final class GroupListRules {

    /** Every node keeps all lists in memory. */
    private static final int CHARACTERS_MAX = 16_000_000;

    private GroupListRules() {}

    static Decision<MetadataEvent, CommandReply> store(
            AccessImage access, GroupList list, long nowMs) {
        String id = list.id();
        Map<String, GroupList> after = new HashMap<>(access.groupLists());
        GroupList known = after.put(id, list);
        if (known != null && known.expiresMs() >= list.expiresMs()) {
            return Decision.unchanged(new Accepted());
        }
        long characters =
                after.values().stream()
                        .filter(each -> each.expiresMs() > nowMs)
                        .flatMap(each -> each.names().stream())
                        .mapToLong(String::length)
                        .sum();
        if (characters > CHARACTERS_MAX) {
            return Decision.unchanged(
                    Rejected.because(
                            ErrorCode.POLICY_VIOLATION,
                            "the groups of all sessions and tokens would have %d characters, and the limit is %d: configure the provider to send fewer groups",
                            characters,
                            CHARACTERS_MAX));
        }
        List<MetadataEvent> events = new ArrayList<>(expire(access, nowMs));
        events.add(new GroupListChanged(id, list));
        return new Decision<>(events, new Accepted());
    }

    static List<GroupListChanged> expire(AccessImage access, long nowMs) {
        return access.groupLists().entrySet().stream()
                .filter(each -> each.getValue().expiresMs() <= nowMs)
                .map(each -> new GroupListChanged(each.getKey(), null))
                .toList();
    }
}
