package io.taffrail.schema;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePSet;

/** The index of schemas by id. Immutable. */
final class SchemaIds {

    static final SchemaIds EMPTY =
            new SchemaIds(HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty());

    private final HashPMap<ContextId, TreePSet<SubjectVersion>> versions;
    private final HashPMap<ContextGuid, TreePSet<Integer>> byContent;
    private final HashPMap<String, Integer> lastIds;

    private record ContextId(String context, int id) {}

    private record ContextGuid(String context, UUID guid) {}

    /** A version of a subject that has the id. */
    record SubjectVersion(String subject, int version) implements Comparable<SubjectVersion> {

        private static final Comparator<SubjectVersion> ORDER =
                Comparator.comparing(SubjectVersion::subject)
                        .thenComparingInt(SubjectVersion::version);

        @Override
        public int compareTo(SubjectVersion other) {
            return ORDER.compare(this, other);
        }
    }

    private SchemaIds(
            HashPMap<ContextId, TreePSet<SubjectVersion>> versions,
            HashPMap<ContextGuid, TreePSet<Integer>> byContent,
            HashPMap<String, Integer> lastIds) {
        this.versions = versions;
        this.byContent = byContent;
        this.lastIds = lastIds;
    }

    SchemaIds with(RegisteredSchema schema) {
        String context = Subject.parse(schema.subject()).context();
        var id = new ContextId(context, schema.id());
        TreePSet<SubjectVersion> known = versions.getOrDefault(id, TreePSet.empty());
        return new SchemaIds(
                versions.plus(
                        id, known.plus(new SubjectVersion(schema.subject(), schema.version()))),
                indexed(context, schema.content(), ids -> ids.plus(schema.id())),
                lastIds.plus(context, Math.max(lastId(context), schema.id())));
    }

    SchemaIds without(RegisteredSchema schema) {
        String context = Subject.parse(schema.subject()).context();
        var id = new ContextId(context, schema.id());
        TreePSet<SubjectVersion> left =
                versions.getOrDefault(id, TreePSet.empty())
                        .minus(new SubjectVersion(schema.subject(), schema.version()));
        if (!left.isEmpty()) {
            return new SchemaIds(versions.plus(id, left), byContent, lastIds);
        }
        return new SchemaIds(
                versions.minus(id),
                indexed(context, schema.content(), ids -> ids.minus(schema.id())),
                lastIds);
    }

    /** Changes the ids of both GUIDs of the content. */
    private HashPMap<ContextGuid, TreePSet<Integer>> indexed(
            String context, SchemaContent content, UnaryOperator<TreePSet<Integer>> change) {
        HashPMap<ContextGuid, TreePSet<Integer>> next = byContent;
        for (UUID guid : List.of(content.guid(), content.legacyGuid())) {
            var key = new ContextGuid(context, guid);
            TreePSet<Integer> ids = change.apply(idsOf(context, guid));
            next = ids.isEmpty() ? next.minus(key) : next.plus(key, ids);
        }
        return next;
    }

    SchemaIds reserve(Map<String, Integer> reserved) {
        HashPMap<String, Integer> next = lastIds;
        for (Map.Entry<String, Integer> each : reserved.entrySet()) {
            next = next.plus(each.getKey(), Math.max(lastId(each.getKey()), each.getValue()));
        }
        return new SchemaIds(versions, byContent, next);
    }

    SortedSet<SubjectVersion> versions(String context, int id) {
        return versions.getOrDefault(new ContextId(context, id), TreePSet.empty());
    }

    @Nullable SubjectVersion anyVersion(String context, int id) {
        SortedSet<SubjectVersion> known = versions(context, id);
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
