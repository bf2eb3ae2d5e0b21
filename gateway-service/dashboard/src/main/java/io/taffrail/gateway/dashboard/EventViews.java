package io.taffrail.gateway.dashboard;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** JSON views of events. */
public final class EventViews {

    private EventViews() {}

    /**
     * @param items newest first
     * @param more whether there are older events
     */
    public record EventPage(List<Event> items, boolean more) {}

    /**
     * @param index increases over time; a string, because it has 64 bits
     * @param type such as {@code LEADER_CHANGED}
     * @param kind election, isr, node, config, topic, group, admin or quorum
     * @param subject the resource that changed, such as {@code orders-0} or {@code broker 2}
     * @param who the principal that made the change
     * @param why the reason as a constant, such as {@code LEADER_FENCED}, or null
     * @param text the event as a sentence
     */
    public record Event(
            String index,
            long timeMs,
            String type,
            String kind,
            String subject,
            String who,
            @Nullable String why,
            @Nullable JsonNode before,
            @Nullable JsonNode after,
            String text) {}
}
