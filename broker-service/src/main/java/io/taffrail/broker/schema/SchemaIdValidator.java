package io.taffrail.broker.schema;

import io.taffrail.broker.storage.RecordCheck.Verdict;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.LastHeader;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaIdPrefix;
import io.taffrail.schema.Subject;
import java.util.Arrays;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates the schema IDs of a topic's record keys or values. Thread-safe. Allowed IDs are cached,
 * so that the registry is searched only once for each.
 */
final class SchemaIdValidator {

    private static final int[] NONE = {};

    private final Supplier<RegistryImage> registry;
    private final SubjectRule rule;
    private volatile Allowed allowed = new Allowed(RegistryImage.EMPTY, NONE);

    /** The sorted IDs that were found to be allowed in that image. */
    private record Allowed(RegistryImage image, int[] ids) {

        boolean has(int id) {
            return Arrays.binarySearch(ids, id) >= 0;
        }

        Allowed with(int id) {
            int[] more = Arrays.copyOf(ids, ids.length + 1);
            more[ids.length] = id;
            Arrays.sort(more);
            return new Allowed(image, more);
        }
    }

    SchemaIdValidator(Supplier<RegistryImage> registry, SubjectRule rule) {
        this.registry = registry;
        this.rule = rule;
    }

    /** A null key or value needs no schema. */
    Verdict validate(BatchReader record) {
        if ((rule.isKey() ? record.keyLength() : record.valueLength()) < 0) {
            return Verdict.VALID;
        }
        SchemaHeader header = header(record);
        UUID guid = header == null ? null : header.guid();
        if (guid != null) {
            Integer id = registry.get().idOf(Subject.DEFAULT_CONTEXT, guid);
            return id != null && isAllowed(id) ? Verdict.VALID : Verdict.UNKNOWN;
        }
        int id = header == null ? prefixId(record) : header.id();
        if (id == SchemaIdPrefix.NONE) {
            return Verdict.VIOLATION;
        }
        return isAllowed(id) ? Verdict.VALID : Verdict.UNKNOWN;
    }

    /** A header takes precedence over a prefix, as it does for deserializers. */
    private @Nullable SchemaHeader header(BatchReader record) {
        return SchemaHeader.parse(LastHeader.of(record, SchemaHeader.nameBytes(rule.isKey())));
    }

    private int prefixId(BatchReader record) {
        int position = rule.isKey() ? record.keyPosition() : record.valuePosition();
        int length = rule.isKey() ? record.keyLength() : record.valueLength();
        return SchemaIdPrefix.of(record.window(), position, position + length);
    }

    private boolean isAllowed(int id) {
        RegistryImage now = registry.get();
        Allowed known = allowed;
        if (known.image() != now) {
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

    /** The violation, worded as the end of a sentence about the record; null if there is none. */
    @Nullable String violation(BatchReader record) {
        SchemaHeader header = header(record);
        String part = rule.isKey() ? "key" : "value";
        return switch (validate(record)) {
            case VALID -> null;
            case VIOLATION ->
                    ("has a %s that does not start with a zero magic byte and a schema id: use a Schema Registry"
                                    + " serializer, or set confluent.%s.schema.validation=false on the topic")
                            .formatted(part, part);
            case UNKNOWN ->
                    ("has schema %s in its %s, which is not registered under %s: register the schema there"
                                    + " first, or produce with a registered schema")
                            .formatted(
                                    header == null ? "id " + prefixId(record) : header.label(),
                                    part,
                                    rule);
        };
    }
}
