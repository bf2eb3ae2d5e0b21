package io.taffrail.gateway.filter;

import io.taffrail.gateway.filter.Condition.ValueAt;
import io.taffrail.schema.format.FieldQuery;
import io.taffrail.schema.format.FieldQuery.Kind;
import io.taffrail.schema.format.RecordCodec;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Evaluates a condition on decoded values, using the types of their schema. Not thread-safe. */
final class SchemaValueTest {

    private static final int SCHEMAS_MAX = 64;

    private final ValueAt condition;
    private final Map<RecordCodec, List<ValueTest>> bySchema = new IdentityHashMap<>();

    SchemaValueTest(ValueAt condition) {
        this.condition = condition;
    }

    /** The first interpretation of the condition that applies to the record decides. */
    boolean holds(RecordCodec codec, ByteBuffer json) {
        if (bySchema.size() > SCHEMAS_MAX) {
            bySchema.clear();
        }
        for (ValueTest interpretation : bySchema.computeIfAbsent(codec, this::interpretations)) {
            Boolean result = interpretation.test(json.array(), 0, json.limit());
            if (result != null) {
                return result;
            }
        }
        return false;
    }

    private List<ValueTest> interpretations(RecordCodec codec) {
        List<String> steps = condition.pointer().steps();
        List<FieldQuery> queries = codec.queries(steps, condition.operand());
        Stream<FieldQuery> ordered =
                queries.stream()
                        .sorted(
                                Comparator.<FieldQuery>comparingInt(query -> -query.path().size())
                                        .thenComparing(query -> query.kind() == Kind.TEXT));
        // A typed interpretation does not apply to every value, such as NaN, so the text is the
        // fallback.
        Stream<FieldQuery> asWritten =
                Stream.concat(queries.stream().map(FieldQuery::path), Stream.of(steps))
                        .map(path -> new FieldQuery(path, condition.operand(), Kind.TEXT));
        return Stream.concat(ordered, asWritten)
                .distinct()
                .map(query -> new ValueTest(condition.operator(), query))
                .toList();
    }
}
