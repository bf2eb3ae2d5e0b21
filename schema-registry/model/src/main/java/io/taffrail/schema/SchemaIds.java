package io.taffrail.schema;

import java.util.Comparator;
import java.util.Map;
import java.util.SortedSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePSet;

/** The index of schemas by id. Immutable. */
final class SchemaIds {

    static final SchemaIds EMPTY =
            new SchemaIds(HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    private final HashPMap<ContextId, TreePSet<Place>> places;
    private final HashPMap<ContextGuid, TreePSet<Integer>> byContent;
    private final HashPMap<String, Integer> lastIds;

    private record ContextId(String context, int id) {}

    private record ContextGuid(String context, UUID guid) {}

    /** A version of a subject that has the id. */
    record Place(String subject, int version) implements Comparable<Place> {

        private static final Comparator<Place> ORDER =
                Comparator.comparing(Place::subject).thenComparingInt(Place::version);

        @Override
        public int compareTo(Place other) {
            return ORDER.compare(this, other);
        }
    }

    private SchemaIds(
            HashPMap<ContextId, TreePSet<Place>> places,
            HashPMap<ContextGuid, TreePSet<Integer>> byContent,
            HashPMap<String, Integer> lastIds) {
        this.places = places;
        this.byContent = byContent;
        this.lastIds = lastIds;
    }

    SchemaIds with(RegisteredSchema schema) {
        String context = Subject.parse(schema.subject()).context();
        var id = new ContextId(context, schema.id());
        TreePSet<Place> known = places.getOrDefault(id, TreePSet.empty());
        var guid = new ContextGuid(context, schema.content().guid());
        return new SchemaIds(
                places.plus(id, known.plus(new Place(schema.subject(), schema.version()))),
                byContent.plus(guid, idsOf(context, guid.guid()).plus(schema.id())),
                lastIds.plus(context, Math.max(lastId(context), schema.id())));
    }

    SchemaIds without(RegisteredSchema schema) {
        String context = Subject.parse(schema.subject()).context();
        var id = new ContextId(context, schema.id());
        TreePSet<Place> left =
                places.getOrDefault(id, TreePSet.empty())
                        .minus(new Place(schema.subject(), schema.version()));
        if (!left.isEmpty()) {
            return new SchemaIds(places.plus(id, left), byContent, lastIds);
        }
        var guid = new ContextGuid(context, schema.content().guid());
        TreePSet<Integer> others = idsOf(context, guid.guid()).minus(schema.id());
        return new SchemaIds(
                places.minus(id),
                others.isEmpty() ? byContent.minus(guid) : byContent.plus(guid, others),
                lastIds);
    }

    SchemaIds reserve(Map<String, Integer> reserved) {
        HashPMap<String, Integer> next = lastIds;
        for (Map.Entry<String, Integer> each : reserved.entrySet()) {
            next = next.plus(each.getKey(), Math.max(lastId(each.getKey()), each.getValue()));
        }
        return new SchemaIds(places, byContent, next);
    }

    SortedSet<Place> places(String context, int id) {
        return places.getOrDefault(new ContextId(context, id), TreePSet.empty());
    }

    @Nullable Place anyPlace(String context, int id) {
        SortedSet<Place> known = places(context, id);
        return known.isEmpty() ? null : known.first();
    }

    /** Imports, and schemas that differ only in their type, give a GUID several ids. */
    TreePSet<Integer> idsOf(String context, UUID guid) {
        return byContent.getOrDefault(new ContextGuid(context, guid), TreePSet.empty());
    }

    int lastId(String context) {
        return lastIds.getOrDefault(context, 0);
    }

    Map<String, Integer> lastIds() {
        return lastIds;
    }
}
