package io.taffrail.gateway.stream;

import io.taffrail.gateway.access.TokenScope;
import io.taffrail.gateway.filter.Condition;
import io.taffrail.gateway.filter.ConditionParser;
import io.taffrail.gateway.filter.RecordMatcher;
import io.taffrail.gateway.schema.KnownSchemas;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The conditions that a record must meet for a subscriber. Equal filters are equal objects, so that
 * subscribers share their evaluation.
 */
public record RecordFilter(List<Condition> conditions) {

    public RecordFilter {
        conditions = List.copyOf(conditions);
    }

    /**
     * Reads conditions as they stand in a query or a frame; {@link ConditionParser} knows their
     * forms.
     *
     * @throws IllegalArgumentException naming the condition that cannot be read
     */
    public static RecordFilter parse(List<String> texts) {
        return parse("filter", texts);
    }

    /**
     * @param parameter the name by which the user passed the texts
     */
    public static RecordFilter parse(String parameter, List<String> texts) {
        return new RecordFilter(
                texts.stream().map(text -> ConditionParser.parse(parameter, text)).toList());
    }

    /**
     * Adds what a token must find in a record to show it.
     *
     * @param scope null for a reader who may see all
     * @param asked null for a reader who asked for all
     */
    public static @Nullable RecordFilter within(
            @Nullable TokenScope scope, @Nullable RecordFilter asked) {
        if (scope == null || scope.key() == null) {
            return asked;
        }
        Condition own =
                scope.isPrefix()
                        ? new Condition.KeyStartsWith(scope.key())
                        : new Condition.KeyIsText(scope.key());
        if (asked == null) {
            return new RecordFilter(List.of(own));
        }
        return asked.conditions.contains(own) ? asked : asked.and(new RecordFilter(List.of(own)));
    }

    /** What must hold when both do. */
    public RecordFilter and(RecordFilter other) {
        List<Condition> both = new ArrayList<>(conditions);
        both.addAll(other.conditions);
        return new RecordFilter(both);
    }

    /**
     * @param schemas that the records may have
     */
    public RecordMatcher matcher(KnownSchemas schemas, String topic) {
        return new RecordMatcher(conditions, schemas, topic);
    }
}
