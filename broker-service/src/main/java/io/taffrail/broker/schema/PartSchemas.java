package io.taffrail.broker.schema;

import io.taffrail.broker.storage.RecordCheck.Verdict;
import io.taffrail.schema.RecordId;
import io.taffrail.schema.RegistryImage;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Judges the keys or the values of a topic's records by the ids at their beginnings. Any thread
 * asks; an id that was found once is found again without a look into the registry.
 */
final class PartSchemas {

    private static final int[] NONE = {};

    private final Supplier<RegistryImage> registry;
    private final SubjectRule rule;
    private volatile Allowed allowed = new Allowed(RegistryImage.EMPTY, NONE);

    /** The ids in their order that were found in that image. */
    private record Allowed(RegistryImage of, int[] ids) {

        boolean has(int id) {
            return Arrays.binarySearch(ids, id) >= 0;
        }

        Allowed with(int id) {
            int[] more = Arrays.copyOf(ids, ids.length + 1);
            more[ids.length] = id;
            Arrays.sort(more);
            return new Allowed(of, more);
        }
    }

    PartSchemas(Supplier<RegistryImage> registry, SubjectRule rule) {
        this.registry = registry;
        this.rule = rule;
    }

    /**
     * @param length -1 for null, which stands for a deletion, or for no key
     */
    Verdict judge(ByteBuffer bytes, int position, int length) {
        if (length < 0) {
            return Verdict.FITS;
        }
        int id = RecordId.of(bytes, position, position + length);
        if (id == RecordId.NONE) {
            return Verdict.MISFIT;
        }
        return isAllowed(id) ? Verdict.FITS : Verdict.UNKNOWN;
    }

    private boolean isAllowed(int id) {
        RegistryImage now = registry.get();
        Allowed known = allowed;
        if (known.of() != now) {
            known = new Allowed(now, NONE);
        }
        if (known.has(id)) {
            return true;
        }
        boolean isAllowed = rule.allows(now, id);
        if (isAllowed) {
            allowed = known.with(id);
        }
        return isAllowed;
    }

    /** What is wrong, as the end of a sentence about the record; null when nothing is. */
    @Nullable String objection(ByteBuffer bytes, int position, int length) {
        String part = rule.isKey() ? "key" : "value";
        return switch (judge(bytes, position, length)) {
            case FITS -> null;
            case MISFIT ->
                    ("has a %s that does not start with a zero magic byte and a schema id: use a Schema Registry"
                                    + " serializer, or set confluent.%s.schema.validation=false on the topic")
                            .formatted(part, part);
            case UNKNOWN ->
                    ("has schema id %d in its %s, which is not registered under %s: register the schema there"
                                    + " first, or produce with a registered schema")
                            .formatted(RecordId.of(bytes, position, position + length), part, rule);
        };
    }
}
