package io.taffrail.gateway.registry;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.schema.Affinity;
import io.taffrail.schema.RecordName;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.Parsing;
import io.taffrail.schema.rules.Refusal;
import io.taffrail.schema.rules.Registration;
import io.taffrail.schema.rules.SchemaLookup;
import io.taffrail.schema.rules.SchemaRequest;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The registry for the doors, which need it for every record: what they ask often is remembered.
 */
public final class RegistrySchemas implements KnownSchemas {

    private static final int REMEMBERED_MAX = 10_000;

    private final Registry registry;
    private final Parsing parsing;

    /** By id. What an id means never changes, and a deleted schema still reads its records. */
    private final ConcurrentHashMap<Integer, KnownSchema> byId = new ConcurrentHashMap<>();

    /** The lookups of {@link #inTopic} in one image. */
    private volatile Relations relations =
            new Relations(RegistryImage.EMPTY, new ConcurrentHashMap<>());

    private record Relations(RegistryImage image, Map<Use, Optional<RelatedSchema>> found) {}

    private record Use(String topic, boolean isKey, int id) {}

    /** The image in which an id was looked for in vain. */
    private volatile @Nullable RegistryImage searched;

    public RegistrySchemas(Registry registry, Parsing parsing) {
        this.registry = registry;
        this.parsing = parsing;
    }

    @Override
    public @Nullable Object state() {
        try {
            return registry.known();
        } catch (Refusal e) {
            return null;
        }
    }

    @Override
    public void catchUp() {
        answer(registry::current);
    }

    @Override
    public Answer<Optional<KnownSchema>> latest(String subject) {
        return answer(() -> {
            RegistryImage image = registry.known();
            return Optional.ofNullable(image.latest(subject)).map(each -> known(image, each));
        });
    }

    @Override
    public Answer<Optional<KnownSchema>> version(String subject, int version) {
        return answer(() -> {
            RegistryImage image = registry.current();
            return Optional.ofNullable(image.versions(subject).get(version))
                    .map(each -> known(image, each));
        });
    }

    @Override
    public Answer<SortedMap<Integer, KnownSchema>> versions(String subject) {
        return answer(() -> {
            RegistryImage image = registry.known();
            SortedMap<Integer, KnownSchema> versions = new TreeMap<>();
            image.versions(subject).values().stream()
                    .filter(each -> !each.isDeleted())
                    .forEach(each -> versions.put(each.version(), known(image, each)));
            return versions;
        });
    }

    @Override
    public boolean hasDeletedVersions(String subject) {
        return answer(() ->
                        registry.known().versions(subject).values().stream()
                                .anyMatch(each -> each.isDeleted()))
                .fold(isFound -> isFound, _ -> true);
    }

    @Override
    public boolean isOf(String subject, int id) {
        try {
            // A version that is not there may have been registered just now.
            return isOf(registry.known(), subject, id) || isOf(registry.current(), subject, id);
        } catch (Refusal e) {
            return true;
        }
    }

    private static boolean isOf(RegistryImage image, String subject, int id) {
        SubjectConfig config = image.config(subject);
        String alias = config == null ? null : config.alias();
        return image.versions(subject).values().stream().anyMatch(each -> each.id() == id)
                || alias != null
                        && image.versions(alias).values().stream()
                                .anyMatch(each -> each.id() == id);
    }

    @Override
    public @Nullable KnownSchema byId(int id) {
        KnownSchema found = byId.get(id);
        return found == null ? find(image -> known(image, id, null), Objects::nonNull) : found;
    }

    @Override
    public @Nullable KnownSchema byHeader(SchemaHeader header) {
        UUID guid = header.guid();
        return guid == null
                ? byId(header.id())
                : find(image -> byGuid(image, guid), Objects::nonNull);
    }

    private @Nullable KnownSchema byGuid(RegistryImage image, UUID guid) {
        for (String context : SchemaLookup.contexts(image)) {
            Integer id = image.idOf(context, guid);
            if (id != null) {
                return known(image, id, new Subject(context, ""));
            }
        }
        return null;
    }

    @Override
    public @Nullable RelatedSchema inTopic(String topic, boolean isKey, int id) {
        var use = new Use(topic, isKey, id);
        return find(
                image -> related(image, use),
                found -> found != null && found.affinity() != Affinity.NONE);
    }

    private @Nullable RelatedSchema related(RegistryImage image, Use use) {
        Relations known = relations;
        if (known.image() != image || known.found().size() >= REMEMBERED_MAX) {
            known = new Relations(image, new ConcurrentHashMap<>());
            relations = known;
        }
        return known.found().computeIfAbsent(use, _ -> closest(image, use)).orElse(null);
    }

    /** Each context has its own ids, so an id can mean several schemas. */
    private Optional<RelatedSchema> closest(RegistryImage image, Use use) {
        SubjectConfig config = image.config(Affinity.subject(use.topic(), use.isKey()));
        String alias = config == null ? null : config.alias();
        RegisteredSchema closest = null;
        Affinity best = Affinity.NONE;
        for (String context : SchemaLookup.contexts(image)) {
            for (RegisteredSchema each : image.versionsOf(context, use.id())) {
                Affinity affinity =
                        Affinity.of(
                                each.subject(),
                                use.topic(),
                                use.isKey(),
                                alias,
                                name -> RecordName.isOf(each, name));
                if (closest == null || affinity.compareTo(best) > 0) {
                    closest = each;
                    best = affinity;
                }
            }
        }
        return closest == null
                ? Optional.empty()
                : Optional.of(new RelatedSchema(known(image, closest), best));
    }

    /** Reads the log to its end at most once per image, since many bytes only look like an id. */
    private <T> @Nullable T find(
            Function<RegistryImage, @Nullable T> lookup, Predicate<@Nullable T> isFound) {
        try {
            RegistryImage image = registry.known();
            T found = lookup.apply(image);
            if (!isFound.test(found) && image != searched) {
                image = registry.current();
                searched = image;
                found = lookup.apply(image);
            }
            return found;
        } catch (Refusal e) {
            return null;
        }
    }

    private @Nullable KnownSchema known(RegistryImage image, int id, @Nullable Subject within) {
        RegisteredSchema schema = SchemaLookup.byId(image, id, within);
        return schema == null ? null : known(image, schema);
    }

    private KnownSchema known(RegistryImage image, RegisteredSchema schema) {
        KnownSchema found = byId.get(schema.id());
        if (found != null && Subject.parse(schema.subject()).isInDefaultContext()) {
            return found;
        }
        var parsed = new KnownSchema(schema.id(), parsing.parse(image, schema));
        if (byId.size() >= REMEMBERED_MAX) {
            byId.clear();
        }
        if (Subject.parse(schema.subject()).isInDefaultContext()) {
            byId.put(schema.id(), parsed);
        }
        return parsed;
    }

    @Override
    public Answer<KnownSchema> register(String subject, SchemaType type, String text) {
        return answer(() -> {
            RegisteredSchema schema =
                    registry.change(
                            new Registration(
                                    parsing,
                                    Subject.parse(subject),
                                    SchemaRequest.of(type, text),
                                    false));
            return known(registry.image(), schema);
        });
    }

    private static <T> Answer<T> answer(Supplier<T> question) {
        try {
            return Answer.of(question.get());
        } catch (Refusal refusal) {
            int hundreds = 500_00;
            return Answer.refused(
                    refusal.code() >= hundreds
                            ? Rejection.LEADER_NOT_AVAILABLE
                            : Rejection.INVALID_RECORD,
                    String.valueOf(refusal.getMessage()));
        }
    }
}
