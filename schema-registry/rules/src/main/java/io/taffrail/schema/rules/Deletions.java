package io.taffrail.schema.rules;

import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.ConfigWritten;
import io.taffrail.schema.RegistryEntry.ContextWritten;
import io.taffrail.schema.RegistryEntry.IdsReserved;
import io.taffrail.schema.RegistryEntry.ModeWritten;
import io.taffrail.schema.RegistryEntry.SchemaRemoved;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryEntry.SubjectDeleted;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.rules.RegistryChange.Decision;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deletes versions and subjects. A soft delete, after which their ids can still be used to read
 * records, must precede a permanent delete.
 */
public final class Deletions {

    private Deletions() {}

    /**
     * @param wanted null for the latest version
     */
    public static RegistryChange<Integer> version(
            String subject, @Nullable Integer wanted, boolean isPermanent) {
        return (image, nowMs) -> {
            RegisteredSchema schema = find(image, subject, wanted);
            if (schema.isDeleted() && !isPermanent) {
                throw RegistryException.versionDeleted(subject, schema.version());
            }
            requireWritable(image, subject);
            requireUnused(image, List.of(schema));
            if (isPermanent) {
                if (!schema.isDeleted()) {
                    throw RegistryException.versionNotDeleted(subject, schema.version());
                }
                return new Decision<>(removal(image, List.of(schema)), schema.version());
            }
            List<RegistryEntry> entries = new ArrayList<>();
            entries.add(new SchemaWritten(schema.deleted(nowMs)));
            boolean isLast =
                    image.versions(subject).values().stream()
                            .allMatch(
                                    each -> each.isDeleted() || each.version() == schema.version());
            if (isLast) {
                entries.addAll(withoutSettings(image, subject));
            }
            return new Decision<>(entries, schema.version());
        };
    }

    private static RegisteredSchema find(
            RegistryImage image, String subject, @Nullable Integer wanted) {
        if (image.versions(subject).isEmpty()) {
            throw RegistryException.unknownSubject(subject);
        }
        RegisteredSchema schema =
                wanted == null ? image.latest(subject) : image.versions(subject).get(wanted);
        if (schema == null) {
            throw wanted == null
                    ? RegistryException.unknownSubject(subject)
                    : RegistryException.unknownVersion(wanted);
        }
        return schema;
    }

    /** Returns the deleted versions. */
    public static RegistryChange<List<Integer>> subject(String subject, boolean isPermanent) {
        return (image, _) -> {
            Collection<RegisteredSchema> all = image.versions(subject).values();
            if (all.isEmpty()) {
                throw RegistryException.unknownSubject(subject);
            }
            boolean isDeleted = !image.hasSubject(subject);
            if (isDeleted && !isPermanent) {
                throw RegistryException.subjectDeleted(subject);
            }
            requireWritable(image, subject);
            List<RegisteredSchema> versions =
                    all.stream().filter(each -> isPermanent || !each.isDeleted()).toList();
            requireUnused(image, versions);
            List<Integer> response = versions.stream().map(RegisteredSchema::version).toList();
            if (isPermanent) {
                if (!isDeleted) {
                    throw RegistryException.subjectNotDeleted(subject);
                }
                return new Decision<>(removal(image, versions), response);
            }
            List<RegistryEntry> entries = new ArrayList<>();
            // Compaction keeps only this record, so it must cover the versions that earlier records
            // deleted.
            entries.add(new SubjectDeleted(subject, image.versions(subject).lastKey()));
            entries.addAll(withoutSettings(image, subject));
            return new Decision<>(entries, response);
        };
    }

    /** A context can be deleted only when it has no subjects. */
    public static RegistryChange<String> context(String context) {
        return (image, _) -> {
            boolean isUsed =
                    image.subjects().stream()
                            .anyMatch(each -> Subject.parse(each).context().equals(context));
            if (isUsed) {
                throw RegistryException.contextNotEmpty(context);
            }
            return new Decision<>(
                    image.contexts().contains(context)
                            ? List.of(new ContextWritten(context, true))
                            : List.of(),
                    context);
        };
    }

    static void requireWritable(RegistryImage image, @Nullable String subject) {
        if (Scope.mode(image, subject).isReadOnly()) {
            throw RegistryException.notPermitted(
                    (subject == null ? "The registry" : "Subject " + subject)
                            + " is in read-only mode");
        }
    }

    /** {@link StableIds} also protects the references of soft-deleted schemas from removal. */
    private static void requireUnused(RegistryImage image, List<RegisteredSchema> deleted) {
        for (RegisteredSchema schema : deleted) {
            List<RegisteredSchema> users =
                    image.referrersOf(schema).stream()
                            .filter(user -> !user.isDeleted() && !deleted.contains(user))
                            .toList();
            if (!users.isEmpty()) {
                throw RegistryException.referenced(
                        schema.subject(), schema.version(), users, false);
            }
        }
    }

    private static List<RegistryEntry> removal(
            RegistryImage image, List<RegisteredSchema> schemas) {
        List<RegistryEntry> entries = new ArrayList<>();
        // Written first, so that no id is reused even if only some of these entries are read.
        entries.add(new IdsReserved(image.lastIds()));
        schemas.forEach(each -> entries.add(new SchemaRemoved(each.subject(), each.version())));
        return entries;
    }

    private static List<RegistryEntry> withoutSettings(RegistryImage image, String subject) {
        List<RegistryEntry> entries = new ArrayList<>();
        if (image.mode(subject) != null) {
            entries.add(new ModeWritten(subject, null));
        }
        if (image.config(subject) != null) {
            entries.add(new ConfigWritten(subject, null));
        }
        return entries;
    }
}
