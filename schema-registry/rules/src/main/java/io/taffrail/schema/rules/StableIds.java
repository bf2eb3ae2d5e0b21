package io.taffrail.schema.rules;

import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.ConfigWritten;
import io.taffrail.schema.RegistryEntry.ContextWritten;
import io.taffrail.schema.RegistryEntry.IdsReserved;
import io.taffrail.schema.RegistryEntry.ModeWritten;
import io.taffrail.schema.RegistryEntry.Other;
import io.taffrail.schema.RegistryEntry.SchemaRemoved;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryEntry.SubjectCleared;
import io.taffrail.schema.RegistryEntry.SubjectDeleted;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.RegistryChange.Decision;
import java.util.List;

/**
 * Ensures that the meaning of an id never changes. Stored records depend on their id, so every
 * change passes this check before it is written, regardless of the rule that produced it.
 */
public final class StableIds {

    private StableIds() {}

    /**
     * Decides a change.
     *
     * @throws RegistryException if it would alter a registered id, or remove a referenced version
     */
    public static <T> Decision<T> decide(
            RegistryChange<T> change, RegistryImage image, long nowMs) {
        Decision<T> decision = change.decide(image, nowMs);
        RegistryImage after = image;
        for (RegistryEntry entry : decision.entries()) {
            after = after.evolve(entry);
        }
        for (RegistryEntry entry : decision.entries()) {
            check(entry, image, after);
        }
        return decision;
    }

    private static void check(RegistryEntry entry, RegistryImage before, RegistryImage after) {
        switch (entry) {
            case SchemaWritten(RegisteredSchema schema) -> requireUnaltered(before, schema);
            case SchemaRemoved(String subject, int version) ->
                    requireUnused(before, after, subject, version);
            case ConfigWritten(String subject, SubjectConfig _) -> {
                if (subject != null
                        && !after.resolve(subject).equals(subject)
                        && !after.resolve(subject).equals(before.resolve(subject))) {
                    requireNoUsers(before, subject);
                }
                if (subject != null) {
                    requireOneContext(before, subject, after.resolve(subject));
                }
            }
            case SubjectCleared _ ->
                    throw new IllegalArgumentException(
                            "only a permanent delete may remove schemas");
            case SubjectDeleted _, ModeWritten _, ContextWritten _, IdsReserved _, Other _ -> {}
        }
    }

    private static void requireUnaltered(RegistryImage image, RegisteredSchema schema) {
        RegisteredSchema replaced = image.versions(schema.subject()).get(schema.version());
        if (replaced != null && replaced.id() != schema.id()) {
            throw RegistryException.notPermitted(
                    "Version %d of subject %s has the id %d: use another version, or delete it permanently first"
                            .formatted(schema.version(), schema.subject(), replaced.id()));
        }
        RegisteredSchema known =
                replaced != null
                        ? replaced
                        : image.schema(Subject.parse(schema.subject()).context(), schema.id());
        if (known != null && !known.content().isSameAs(schema.content())) {
            throw RegistryException.notPermitted(
                    "Overwrite new schema with id "
                            + schema.id()
                            + " is not permitted. The id has another text, type, references,"
                            + " metadata or rules: import into another context, or delete its versions permanently first");
        }
    }

    private static void requireUnused(
            RegistryImage before, RegistryImage after, String subject, int version) {
        RegisteredSchema removed = before.versions(subject).get(version);
        List<RegisteredSchema> users =
                removed == null
                        ? List.of()
                        : before.referrersOf(removed).stream()
                                .filter(user ->
                                        after.versions(user.subject()).containsKey(user.version()))
                                .toList();
        if (!users.isEmpty()) {
            throw RegistryException.referenced(subject, version, users, true);
        }
    }

    /** Each context has its own ids, so the records of a topic cannot use ids from two contexts. */
    private static void requireOneContext(RegistryImage image, String subject, String target) {
        String used = image.resolve(subject);
        boolean isMoved = !Subject.parse(used).context().equals(Subject.parse(target).context());
        if (isMoved && !target.equals(subject) && !image.versions(used).isEmpty()) {
            throw RegistryException.notPermitted(
                    "Subject %s cannot stand for %s, because the ids of %s would have another meaning in another context: delete its versions permanently first"
                            .formatted(subject, target, used));
        }
    }

    /** Clients fetch references by subject, so an alias would give them a different schema. */
    private static void requireNoUsers(RegistryImage image, String subject) {
        for (RegisteredSchema each : image.versions(subject).values()) {
            if (!image.referrersOf(each).isEmpty()) {
                throw RegistryException.notPermitted(
                        "Subject %s cannot become an alias, because other schemas refer to its version %d: delete them permanently first"
                                .formatted(subject, each.version()));
            }
        }
    }
}
