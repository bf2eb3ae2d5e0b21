package io.taffrail.controller.rest;

import io.taffrail.controller.projection.HistoryViews;
import io.taffrail.controller.projection.TopicViews;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.HistoryPermissions;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.domain.Specification;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Filters out the rows of resources that the current request's caller may not describe. */
final class Visibility {

    private Visibility() {}

    static <V> Specification<V> ofTopics(String property, TopicViews topics) {
        Access access = access();
        return access == null ? Filters.none() : visible(access, "TOPIC", property, topics.names());
    }

    static <V> Specification<V> ofConfigs(TopicViews topics) {
        return access() == null
                ? Filters.none()
                : Visibility.<V>isNot("TOPIC").or(ofTopics("resourceName", topics));
    }

    static <V> Specification<V> ofHistory(HistoryViews history) {
        Access access = access();
        Specification<V> all = Filters.none();
        if (access == null) {
            return all;
        }
        for (String type : List.of("TOPIC", "PARTITION", "SUBJECT", "GROUP", "TRANSACTION")) {
            all =
                    all.and(
                            Visibility.<V>isNot(type)
                                    .or(
                                            visible(
                                                    access,
                                                    type,
                                                    "resourceName",
                                                    history.names(type))));
        }
        return all;
    }

    private static <V> Specification<V> isNot(String type) {
        return (row, query, criteria) -> criteria.notEqual(row.get("resourceType"), type);
    }

    private static <V> Specification<V> visible(
            Access access, String type, String property, List<String> names) {
        List<String> visible =
                names.stream()
                        .filter(name -> HistoryPermissions.maySee(access, type, name))
                        .toList();
        return (row, query, criteria) ->
                visible.isEmpty() ? criteria.disjunction() : row.get(property).in(visible);
    }

    /** Set by the HTTP port's access filter. Null if the caller is unrestricted. */
    private static @Nullable Access access() {
        Object found =
                RequestContextHolder.currentRequestAttributes()
                        .getAttribute(Access.class.getName(), RequestAttributes.SCOPE_REQUEST);
        return found instanceof Access access && !access.isUnlimited() ? access : null;
    }
}
