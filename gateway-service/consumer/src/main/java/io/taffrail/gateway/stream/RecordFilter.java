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
 * The conditions that a record must meet for a subscriber. Filters with the same conditions are
 * equal, so that subscribers share their evaluation.
 */
public record RecordFilter(List<Condition> conditions) {

    public RecordFilter {
        conditions = List.copyOf(conditions);
    }

    /**
     * Parses conditions from a query string or a frame; see {@link ConditionParser} for the syntax.
     *
     * @throws IllegalArgumentException naming the invalid condition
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
     * Adds the key restriction of a browser token.
     *
     * @param scope null for an unrestricted reader
     * @param requested the reader's own filter, or null for none
     */
    public static @Nullable RecordFilter within(
            @Nullable TokenScope scope, @Nullable RecordFilter requested) {
        if (scope == null || scope.key() == null) {
            return requested;
        }
        Condition own =
                scope.isPrefix()
                        ? new Condition.KeyStartsWith(scope.key())
                        : new Condition.KeyIsText(scope.key());
        if (requested == null) {
            return new RecordFilter(List.of(own));
        }
        return requested.conditions.contains(own)
                ? requested
                : requested.and(new RecordFilter(List.of(own)));
    }

    /** A filter that requires the conditions of both. */
    public RecordFilter and(RecordFilter other) {
        List<Condition> both = new ArrayList<>(conditions);
        both.addAll(other.conditions);
        return new RecordFilter(both);
    }

    /**
     * @param schemas the schemas that the records may use
     */
    public RecordMatcher matcher(KnownSchemas schemas, String topic) {
        return new RecordMatcher(conditions, schemas, topic);
    }
}
