package io.taffrail.schema;

import io.taffrail.schema.RegistryEntry.ConfigWritten;
import io.taffrail.schema.RegistryEntry.ContextWritten;
import io.taffrail.schema.RegistryEntry.IdsReserved;
import io.taffrail.schema.RegistryEntry.ModeWritten;
import io.taffrail.schema.RegistryEntry.Other;
import io.taffrail.schema.RegistryEntry.SchemaRemoved;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryEntry.SubjectCleared;
import io.taffrail.schema.RegistryEntry.SubjectDeleted;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The state of the registry after a prefix of its log. Immutable: {@link #evolve} returns the next
 * image, and is the only code that changes the state.
 */
public final class RegistryImage {

    public static final RegistryImage EMPTY =
            new RegistryImage(
                    TreePMap.empty(),
                    SchemaIds.EMPTY,
                    HashTreePMap.empty(),
                    HashTreePMap.empty(),
                    TreePSet.empty(),
                    TreePSet.empty());

    /** The key of the registry-wide settings. */
    private static final String ALL = "";

    private final TreePMap<String, TreePMap<Integer, RegisteredSchema>> subjects;
    private final SchemaIds ids;
    private final HashPMap<String, SubjectConfig> configs;
    private final HashPMap<String, Mode> modes;
    private final TreePSet<String> contexts;

    /** The subjects that have or had {@link LatestReferences}. */
    private final TreePSet<String> subjectsReferencingLatest;

    private RegistryImage(
            TreePMap<String, TreePMap<Integer, RegisteredSchema>> subjects,
            SchemaIds ids,
            HashPMap<String, SubjectConfig> configs,
            HashPMap<String, Mode> modes,
            TreePSet<String> contexts,
            TreePSet<String> subjectsReferencingLatest) {
        this.subjectsReferencingLatest = subjectsReferencingLatest;
        this.subjects = subjects;
        this.ids = ids;
        this.configs = configs;
        this.modes = modes;
        this.contexts = contexts;
    }

    public RegistryImage evolve(RegistryEntry entry) {
        return switch (entry) {
            case SchemaWritten(RegisteredSchema schema) -> written(schema);
            case SchemaRemoved(String subject, int version) ->
                    without(subject, version).repinned(subject, null);
            case SubjectDeleted(String subject, int lastVersion) -> deleted(subject, lastVersion);
            case SubjectCleared(String subject) -> cleared(subject).repinned(null, null);
            case ConfigWritten(String subject, SubjectConfig config) ->
                    new RegistryImage(
                            subjects,
                            ids,
                            change(configs, subject, config),
                            modes,
                            contexts,
                            subjectsReferencingLatest);
            case ModeWritten(String subject, Mode mode) ->
                    new RegistryImage(
                            subjects,
                            ids,
                            configs,
                            change(modes, subject, mode),
                            contexts,
                            subjectsReferencingLatest);
            case ContextWritten(String context, boolean isRemoved) ->
                    new RegistryImage(
                            subjects,
                            ids,
                            configs,
                            modes,
                            isRemoved ? contexts.minus(context) : contexts.plus(context),
                            subjectsReferencingLatest);
            case IdsReserved(var lastIds) ->
                    new RegistryImage(
                            subjects,
                            ids.reserve(lastIds),
                            configs,
                            modes,
                            contexts,
                            subjectsReferencingLatest);
            case Other _ -> this;
        };
    }

    private static <T> HashPMap<String, T> change(
            HashPMap<String, T> of, @Nullable String subject, @Nullable T value) {
        String name = subject == null ? ALL : subject;
        return value == null ? of.minus(name) : of.plus(name, value);
    }

    private RegistryImage written(RegisteredSchema schema) {
        boolean isMoved =
                schema.isDeleted() && !versions(schema.subject()).containsKey(schema.version());
        return with(LatestReferences.pin(this, schema))
                .repinned(schema.subject(), isMoved ? schema : null);
    }

    /**
     * @param changed the subject whose versions have changed; null for any
     */
    private RegistryImage repinned(@Nullable String changed, @Nullable RegisteredSchema moved) {
        RegistryImage next = this;
        for (String subject : subjectsReferencingLatest) {
            for (RegisteredSchema each : versions(subject).values()) {
                if (changed == null
                        || each.references().stream()
                                .anyMatch(used -> used.subjectFrom(subject).equals(changed))) {
                    RegisteredSchema pinned = LatestReferences.repin(this, each, moved);
                    next = pinned.equals(each) ? next : next.with(pinned);
                }
            }
        }
        return next;
    }

    private RegistryImage with(RegisteredSchema schema) {
        RegistryImage rest = without(schema.subject(), schema.version());
        TreePMap<Integer, RegisteredSchema> versions =
                rest.subjects.getOrDefault(schema.subject(), TreePMap.empty());
        return new RegistryImage(
                rest.subjects.plus(schema.subject(), versions.plus(schema.version(), schema)),
                rest.ids.with(schema),
                configs,
                modes,
                contexts,
                LatestReferences.hasAny(schema)
                        ? subjectsReferencingLatest.plus(schema.subject())
                        : subjectsReferencingLatest);
    }

    private RegistryImage without(String subject, int version) {
        TreePMap<Integer, RegisteredSchema> versions = subjects.get(subject);
        RegisteredSchema known = versions == null ? null : versions.get(version);
        if (versions == null || known == null) {
            return this;
        }
        TreePMap<Integer, RegisteredSchema> left = versions.minus(version);
        return new RegistryImage(
                left.isEmpty() ? subjects.minus(subject) : subjects.plus(subject, left),
                ids.without(known),
                configs,
                modes,
                contexts,
                subjectsReferencingLatest);
    }

    private RegistryImage deleted(String subject, int lastVersion) {
        RegistryImage next = this;
        for (RegisteredSchema each : versions(subject).values()) {
            if (each.version() <= lastVersion && !each.isDeleted()) {
                next = next.with(each.deleted(each.timestampMs()));
            }
        }
        return next;
    }

    private RegistryImage cleared(@Nullable String name) {
        RegistryImage next = this;
        for (String subject : subjects.keySet()) {
            if (isWithin(subject, name)) {
                for (RegisteredSchema each : versions(subject).values()) {
                    next = each.isDeleted() ? next.without(subject, each.version()) : next;
                }
            }
        }
        return next;
    }

    /** Whether the subject is in the scope of the name: a subject, a context, or null for all. */
    private static boolean isWithin(String subject, @Nullable String name) {
        if (name == null || subject.equals(name)) {
            return true;
        }
        Subject wanted = Subject.parse(name);
        return wanted.name().isEmpty() && wanted.context().equals(Subject.parse(subject).context());
    }

    /** The sorted names of all subjects, including soft-deleted ones. */
    public SortedSet<String> subjects() {
        return subjects.keySet();
    }

    /** The number of versions that are not deleted, across all subjects. */
    public long schemaCount() {
        return subjects.values().stream()
                .flatMap(versions -> versions.values().stream())
                .filter(schema -> !schema.isDeleted())
                .count();
    }

    /** The versions of a subject in order, including soft-deleted ones. */
    public SortedMap<Integer, RegisteredSchema> versions(String subject) {
        TreePMap<Integer, RegisteredSchema> versions = subjects.get(subject);
        return versions == null ? TreePMap.empty() : versions;
    }

    /** Whether it has a version that is not deleted. */
    public boolean hasSubject(String subject) {
        return latest(subject) != null;
    }

    /** The newest version that is not deleted, or null. */
    public @Nullable RegisteredSchema latest(String subject) {
        RegisteredSchema latest = null;
        for (RegisteredSchema each : versions(subject).values()) {
            latest = each.isDeleted() ? latest : each;
        }
        return latest;
    }

    /** Whether any subject in the scope of the name has a version that is not deleted. */
    public boolean hasAnySubject(@Nullable String name) {
        return subjects.keySet().stream()
                .anyMatch(subject -> isWithin(subject, name) && hasSubject(subject));
    }

    /** Finds a schema by id, even if its subjects are soft-deleted; null if it is unknown. */
    public @Nullable RegisteredSchema schema(String context, int id) {
        SchemaIds.SubjectVersion key = ids.anyVersion(context, id);
        return key == null ? null : versions(key.subject()).get(key.version());
    }

    /** The versions that have the id, sorted by subject. */
    public List<RegisteredSchema> versionsOf(String context, int id) {
        return ids.versions(context, id).stream()
                .map(key -> versions(key.subject()).get(key.version()))
                .toList();
    }

    /** The id that this content has in a context, or null. */
    public @Nullable Integer idOf(String context, SchemaContent content) {
        return ids.idsOf(context, content.guid()).stream()
                .filter(id ->
                        schema(context, id) instanceof RegisteredSchema known
                                && known.content().isSameAs(content))
                .findFirst()
                .orElse(null);
    }

    /** The lowest id with that GUID, or null. */
    public @Nullable Integer idOf(String context, java.util.UUID guid) {
        return ids.idsOf(context, guid).stream().findFirst().orElse(null);
    }

    /** The highest id ever used in the context; 0 if there is none. */
    public int lastId(String context) {
        return ids.lastId(context);
    }

    /** The highest id ever used in each context. */
    public java.util.Map<String, Integer> lastIds() {
        return ids.lastIds();
    }

    /** The schemas that refer to that version of a subject, including soft-deleted ones. */
    public List<RegisteredSchema> referrersOf(RegisteredSchema used) {
        return subjects.values().stream()
                .flatMap(versions -> versions.values().stream())
                .filter(schema ->
                        schema.references().stream()
                                .anyMatch(reference ->
                                        reference.version() == used.version()
                                                && reference
                                                        .subjectFrom(schema.subject())
                                                        .equals(used.subject())))
                .toList();
    }

    /** The versions to rewrite, so that compaction cannot change what they refer to. */
    public List<RegisteredSchema> withPinsToRecord() {
        return subjectsReferencingLatest.stream()
                .flatMap(subject -> versions(subject).values().stream())
                .filter(each -> !LatestReferences.recorded(each).equals(each))
                .map(LatestReferences::recorded)
                .toList();
    }

    /** The target of the subject's alias, or else the subject itself. */
    public String resolve(String subject) {
        SubjectConfig config = configs.get(subject);
        String alias = config == null || subject.isEmpty() ? null : config.alias();
        return alias == null
                ? subject
                : Subject.within(Subject.parse(subject).context(), alias).text();
    }

    /** The subjects of a context that have their own mode. */
    public List<String> subjectsWithMode(String context) {
        return modes.keySet().stream()
                .map(Subject::parse)
                .filter(each -> each.context().equals(context) && !each.name().isEmpty())
                .map(Subject::text)
                .sorted()
                .toList();
    }

    /** The contexts that have or had subjects, excluding the default context. */
    public SortedSet<String> contexts() {
        return contexts;
    }

    /**
     * The settings set directly on a subject or context. A null name selects those of the registry.
     */
    public @Nullable SubjectConfig config(@Nullable String subject) {
        return configs.get(subject == null ? ALL : subject);
    }

    /** The mode set directly on a subject or context. A null name selects that of the registry. */
    public @Nullable Mode mode(@Nullable String subject) {
        return modes.get(subject == null ? ALL : subject);
    }
}
