package io.taffrail.gateway.registry;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.gateway.schema.KnownSchemas.RelatedSchema;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.schema.Affinity;
import io.taffrail.schema.DataContract;
import io.taffrail.schema.RecordName;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.format.ParsedSchema;
import io.taffrail.schema.rules.Parsing;
import io.taffrail.schema.rules.RegistryChange;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.SchemaLookup;
import io.taffrail.schema.rules.SchemaRegistration;
import io.taffrail.schema.rules.SchemaRequest;
import java.util.List;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registry as used by the record APIs. They need it for every record, so frequent lookups are
 * cached.
 */
public final class RegistrySchemas implements KnownSchemas {

    private static final int CACHED_MAX = 10_000;

    private final Registry registry;
    private final Parsing parsing;

    /** Replaced with the image, because an import can reuse a permanently deleted id. */
    private volatile Lookups lookups = new Lookups(RegistryImage.EMPTY);

    private record Lookups(
            RegistryImage image,
            Map<SubjectVersion, KnownSchema> parsed,
            Map<Integer, KnownSchema> byId,
            Map<Use, Optional<RelatedSchema>> related) {

        Lookups(RegistryImage image) {
            this(
                    image,
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>());
        }
    }

    private record SubjectVersion(String subject, int version) {}

    private record Use(String topic, boolean isKey, int id) {}

    /** The last image in which a lookup read the log to its end to find a missing id. */
    private volatile @Nullable RegistryImage searched;

    public RegistrySchemas(Registry registry, Parsing parsing) {
        this.registry = registry;
        this.parsing = parsing;
    }

    @Override
    public @Nullable Object state() {
        try {
            return registry.known();
        } catch (RegistryException e) {
            return null;
        }
    }

    @Override
    public void catchUp() {
        toResult(registry::current);
    }

    @Override
    public CallResult<Optional<KnownSchema>> latest(String subject) {
        return toResult(() -> {
            RegistryImage image = registry.known();
            return Optional.ofNullable(image.latest(target(image, subject)))
                    .map(each -> known(image, each));
        });
    }

    @Override
    public CallResult<Optional<KnownSchema>> version(String subject, int version) {
        return toResult(() -> {
            RegistryImage image = registry.current();
            return Optional.ofNullable(image.versions(target(image, subject)).get(version))
                    .map(each -> known(image, each));
        });
    }

    @Override
    public CallResult<SortedMap<Integer, KnownSchema>> versions(String subject) {
        return toResult(() -> {
            RegistryImage image = registry.known();
            SortedMap<Integer, KnownSchema> versions = new TreeMap<>();
            image.versions(image.resolve(subject)).values().stream()
                    .filter(each -> !each.isDeleted())
                    .forEach(each -> versions.put(each.version(), known(image, each)));
            return versions;
        });
    }

    @Override
    public CallResult<Boolean> mayEncodeKeys(String topic) {
        return toResult(() -> {
            RegistryImage image = registry.confirmed();
            String own = Affinity.subject(topic, true);
            return !image.resolve(own).equals(own)
                    || image.subjects().stream().anyMatch(name -> !name.endsWith("-value"));
        });
    }

    @Override
    public boolean hasDeletedVersions(String subject) {
        return toResult(() ->
                        registry
                                .known()
                                .versions(registry.known().resolve(subject))
                                .values()
                                .stream()
                                .anyMatch(each -> each.isDeleted()))
                .fold(isFound -> isFound, _ -> true);
    }

    @Override
    public boolean isRegisteredUnder(String subject, int id) {
        try {
            // A missing version may have just been registered.
            return isRegisteredUnder(registry.known(), subject, id)
                    || isRegisteredUnder(registry.current(), subject, id);
        } catch (RegistryException e) {
            return true;
        }
    }

    private static boolean isRegisteredUnder(RegistryImage image, String subject, int id) {
        return Stream.of(subject, image.resolve(subject))
                .flatMap(name -> image.versions(name).values().stream())
                .anyMatch(each -> each.id() == id);
    }

    @Override
    public @Nullable KnownSchema byId(int id) {
        return find(
                image -> lookups(image).byId().computeIfAbsent(id, _ -> known(image, id, null)),
                Objects::nonNull);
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
        return lookups(image).related().computeIfAbsent(use, _ -> closest(image, use)).orElse(null);
    }

    private Lookups lookups(RegistryImage image) {
        Lookups known = lookups;
        if (known.image() != image
                || Math.max(known.parsed().size(), known.related().size()) >= CACHED_MAX) {
            known = new Lookups(image);
            lookups = known;
        }
        return known;
    }

    /**
     * Each context has its own ids, so an id can refer to several schemas. The topic's own subject
     * takes precedence, then its alias, then the closest subject. If two other contexts are equally
     * close, there is no result.
     */
    private Optional<RelatedSchema> closest(RegistryImage image, Use use) {
        String own = Affinity.subject(use.topic(), use.isKey());
        String alias = image.resolve(own);
        for (String subject : List.of(own, alias)) {
            for (RegisteredSchema each : image.versions(subject).values()) {
                if (each.id() == use.id()) {
                    return Optional.of(new RelatedSchema(known(image, each), Affinity.TOPIC));
                }
            }
        }
        RegisteredSchema closest = null;
        Affinity best = Affinity.NONE;
        boolean isAmbiguous = false;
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
                    isAmbiguous = false;
                } else if (affinity == best
                        && !Subject.parse(closest.subject()).isInDefaultContext()) {
                    isAmbiguous |= !each.content().hasDefinitionOf(closest.content());
                }
            }
        }
        return closest == null || isAmbiguous
                ? Optional.empty()
                : Optional.of(new RelatedSchema(known(image, closest), best));
    }

    /** Stored data can have an alias whose ids collide with those of its own versions. */
    private static String target(RegistryImage image, String subject) {
        String target = image.resolve(subject);
        boolean isElsewhere =
                !Subject.parse(target).context().equals(Subject.parse(subject).context());
        if (isElsewhere && !image.versions(subject).isEmpty()) {
            throw RegistryException.notPermitted(
                    "subject %s has versions, and is also an alias of %s, whose ids have another meaning: remove the alias"
                            .formatted(subject, target));
        }
        return target;
    }

    /**
     * Reads the log to its end at most once per image, because many byte sequences only resemble an
     * id.
     */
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
        } catch (RegistryException e) {
            return null;
        }
    }

    private @Nullable KnownSchema known(RegistryImage image, int id, @Nullable Subject within) {
        RegisteredSchema schema = SchemaLookup.byId(image, id, within);
        return schema == null ? null : known(image, schema);
    }

    private KnownSchema known(RegistryImage image, RegisteredSchema schema) {
        return lookups(image)
                .parsed()
                .computeIfAbsent(
                        new SubjectVersion(schema.subject(), schema.version()),
                        _ ->
                                new KnownSchema(
                                        schema.id(),
                                        parsing.parse(image, schema),
                                        DataContract.of(schema).encodingRejection()));
    }

    @Override
    public CallResult<KnownSchema> register(String subject, SchemaType type, String text) {
        return toResult(() -> {
            RegistryChange<RegisteredSchema> registration = registration(subject, type, text);
            RegisteredSchema schema = registry.change(registration);
            return new KnownSchema(
                    schema.id(),
                    parsing.parse(registry.image(), schema),
                    DataContract.of(schema).encodingRejection());
        });
    }

    /**
     * The caller is authorized only for this subject, so the target of an alias gets no new
     * version.
     */
    private RegistryChange<RegisteredSchema> registration(
            String subject, SchemaType type, String text) {
        return (image, nowMs) -> {
            String target = image.resolve(subject);
            RegistryChange.Decision<RegisteredSchema> decision =
                    new SchemaRegistration(
                                    parsing,
                                    Subject.parse(target),
                                    SchemaRequest.of(type, text),
                                    false)
                            .decide(image, nowMs);
            if (!target.equals(subject) && !decision.entries().isEmpty()) {
                throw RegistryException.notPermitted(
                        "subject "
                                + subject
                                + " is an alias: register the schema under "
                                + target
                                + " first");
            }
            return decision;
        };
    }

    @Override
    public boolean belongsTo(String topic, String subject, @Nullable ParsedSchema added) {
        try {
            return registry.topicsOf(subject, true, null).contains(topic)
                    && (added == null
                            || registry.topicsOf(
                                            subject,
                                            true,
                                            registry.validate(
                                                    registry.current(),
                                                    registration(
                                                            subject, added.type(), added.text())))
                                    .contains(topic));
        } catch (RegistryException e) {
            return false;
        }
    }

    private static <T> CallResult<T> toResult(Supplier<T> query) {
        try {
            return CallResult.of(query.get());
        } catch (RegistryException rejection) {
            int hundreds = 500_00;
            return CallResult.failure(
                    rejection.code() >= hundreds
                            ? ErrorCode.LEADER_NOT_AVAILABLE
                            : ErrorCode.INVALID_RECORD,
                    String.valueOf(rejection.getMessage()));
        }
    }
}
