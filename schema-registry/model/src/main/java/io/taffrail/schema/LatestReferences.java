package io.taffrail.schema;

import io.taffrail.schema.SchemaReference.Pin;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads stored data: pins references with the version -1, which earlier releases wrote, to the
 * version that was the latest at their position in the log. A soft delete rewrites a version, and
 * compaction then removes its original record. For such a version, the lower id counts as the
 * earlier one.
 */
final class LatestReferences {

    private LatestReferences() {}

    static boolean hasAny(RegisteredSchema schema) {
        return schema.references().stream()
                .anyMatch(each -> each.pin() == Pin.INFERRED || !each.isPinned());
    }

    /** Pins a schema that is read from the log, before it is added to the image. */
    static RegisteredSchema pin(RegistryImage image, RegisteredSchema schema) {
        if (!hasAny(schema)) {
            return schema;
        }
        RegisteredSchema known =
                image.schema(Subject.parse(schema.subject()).context(), schema.id());
        if (known != null && known.content().legacyGuid().equals(schema.content().legacyGuid())) {
            List<SchemaReference> own = schema.references();
            return schema.with(
                    IntStream.range(0, own.size())
                            .mapToObj(i ->
                                    own.get(i).pin() == Pin.RECORDED
                                            ? own.get(i)
                                            : known.references().get(i))
                            .toList());
        }
        return schema.with(
                schema.references().stream()
                        .map(each ->
                                each.isPinned()
                                        ? each
                                        : pin(image, schema, each, !schema.isDeleted()))
                        .toList());
    }

    private static SchemaReference pin(
            RegistryImage image,
            RegisteredSchema user,
            SchemaReference reference,
            boolean isInPlace) {
        int latest = -1;
        int earlier = -1;
        for (RegisteredSchema each :
                image.versions(reference.subjectFrom(user.subject())).values()) {
            if (each.id() != user.id() || !each.subject().equals(user.subject())) {
                latest = each.isDeleted() ? latest : each.version();
                earlier = each.id() < user.id() ? each.version() : earlier;
            }
        }
        return withVersion(reference, (isInPlace && latest > 0) || earlier < 0 ? latest : earlier);
    }

    /**
     * Pins a schema of the image again after another entry.
     *
     * @param moved a deleted version whose original record is compacted away, or null
     */
    static RegisteredSchema repin(
            RegistryImage image, RegisteredSchema user, @Nullable RegisteredSchema moved) {
        return user.with(
                user.references().stream()
                        .map(each ->
                                each.pin() == Pin.INFERRED ? repin(image, user, each, moved) : each)
                        .toList());
    }

    private static SchemaReference repin(
            RegistryImage image,
            RegisteredSchema user,
            SchemaReference reference,
            @Nullable RegisteredSchema moved) {
        String subject = reference.subjectFrom(user.subject());
        RegisteredSchema pinned = image.versions(subject).get(reference.version());
        // Earlier releases did not protect the version from a permanent delete.
        if (pinned == null) {
            return pin(image, user, reference, false);
        }
        return moved != null
                        && moved.subject().equals(subject)
                        && moved.id() < user.id()
                        && (moved.version() > pinned.version() || pinned.id() > user.id())
                ? withVersion(reference, moved.version())
                : reference;
    }

    /** The schema with its inferred versions marked as recorded, for storage. */
    static RegisteredSchema recorded(RegisteredSchema schema) {
        return schema.with(
                schema.references().stream()
                        .map(each ->
                                each.pin() == Pin.INFERRED && each.isPinned()
                                        ? new SchemaReference(
                                                each.name(),
                                                each.subject(),
                                                each.version(),
                                                Pin.RECORDED)
                                        : each)
                        .toList());
    }

    private static SchemaReference withVersion(SchemaReference reference, int version) {
        return new SchemaReference(reference.name(), reference.subject(), version, Pin.INFERRED);
    }
}
