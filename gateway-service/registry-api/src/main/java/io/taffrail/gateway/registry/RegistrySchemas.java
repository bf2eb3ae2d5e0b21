package io.taffrail.gateway.registry;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.Parsing;
import io.taffrail.schema.rules.Refusal;
import io.taffrail.schema.rules.Registration;
import io.taffrail.schema.rules.SchemaLookup;
import io.taffrail.schema.rules.SchemaRequest;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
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
        return found == null ? find(id) : found;
    }

    /** Bytes that only look like an id come too, and must not cost a question each. */
    private @Nullable KnownSchema find(int id) {
        try {
            RegistryImage image = registry.known();
            RegisteredSchema schema = SchemaLookup.byId(image, id, null);
            if (schema == null && image != searched) {
                image = registry.current();
                searched = image;
                schema = SchemaLookup.byId(image, id, null);
            }
            return schema == null ? null : known(image, schema);
        } catch (Refusal e) {
            return null;
        }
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
