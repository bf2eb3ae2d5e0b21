package io.taffrail.schema.rules;

import io.taffrail.schema.DataContract;
import io.taffrail.schema.Mode;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.ContextWritten;
import io.taffrail.schema.RegistryEntry.SchemaRemoved;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaContent;
import io.taffrail.schema.SchemaReference;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.format.ParsedSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Registers a schema as the next version of a subject. A schema that the subject already has keeps
 * its version, and a schema that another subject has keeps its id.
 */
public final class SchemaRegistration implements RegistryChange<RegisteredSchema> {

    /** Later ids continue after the highest one, so an import must leave room for them. */
    private static final int IMPORTED_ID_MAX = 2_000_000_000;

    private final Parsing parsing;
    private final SchemaLookup lookup;
    private final Subject subject;
    private final SchemaRequest request;
    private final boolean isNormalized;

    /**
     * @param isNormalized whether the client requests normalization
     */
    public SchemaRegistration(
            Parsing parsing, Subject subject, SchemaRequest request, boolean isNormalized) {
        this.parsing = parsing;
        this.lookup = new SchemaLookup(parsing);
        this.subject = subject;
        this.request = request;
        this.isNormalized = isNormalized;
    }

    @Override
    public Decision<RegisteredSchema> decide(RegistryImage image, long nowMs) {
        String name = subject.text();
        if (!subject.isValid()) {
            throw RegistryException.invalidSubject(name);
        }
        if (existing(image) instanceof RegisteredSchema known) {
            return new Decision<>(List.of(), known);
        }
        Mode mode = Scope.mode(image, name);
        requireMode(mode, name);
        SubjectConfig config = Scope.config(image, name);
        RegisteredSchema latest = image.latest(name);
        SchemaRequest wanted = completed(latest).pinned(image, subject);
        ParsedSchema parsed = lookup.parse(image, subject, wanted, isNormalized);
        List<RegisteredSchema> live =
                image.versions(name).values().stream().filter(each -> !each.isDeleted()).toList();
        DataContract contract =
                mode == Mode.IMPORT ? wanted.contract() : wanted.contract().inherit(latest, config);
        requireNoAliases(image, wanted.references());
        int version = version(image.versions(name).values(), mode);
        if (mode != Mode.IMPORT) {
            List<String> incompatibilities =
                    new CompatibilityCheck(parsing)
                            .incompatibilities(image, parsed, contract, live, config);
            if (!incompatibilities.isEmpty()) {
                throw RegistryException.incompatible(name, incompatibilities);
            }
            // The version number distinguishes a requested version from an identical earlier one.
            if (contract.hasVersion()
                    || withDefinition(image, wanted).anyMatch(contract::isSameAs)) {
                contract = contract.withVersion(version);
            }
        }
        var content =
                new SchemaContent(
                        parsed.type(),
                        mode == Mode.IMPORT
                                ? importedText(image, wanted.content(), parsed)
                                : parsed.text(),
                        wanted.references(),
                        contract.metadata(),
                        contract.ruleSet());
        var schema =
                new RegisteredSchema(
                        name,
                        version,
                        id(image, content),
                        content.type(),
                        content.text(),
                        content.references(),
                        content.metadata(),
                        content.ruleSet(),
                        false,
                        nowMs);
        return new Decision<>(entries(image, schema), schema);
    }

    private void requireMode(Mode mode, String name) {
        boolean isImport = request.hasId();
        if (mode.isReadOnly()) {
            throw RegistryException.notPermitted("Subject " + name + " is in read-only mode");
        }
        if (isImport && mode != Mode.IMPORT) {
            throw RegistryException.notPermitted(
                    "Subject "
                            + name
                            + " is not in import mode: omit the id, or set the mode to IMPORT first");
        }
        if (!isImport && mode != Mode.READWRITE) {
            throw RegistryException.notPermitted(
                    "Subject " + name + " is not in read-write mode: it is in " + mode);
        }
    }

    /** A request without a text means the latest schema with different metadata or rules. */
    private SchemaRequest completed(@Nullable RegisteredSchema latest) {
        if (request.hasText() || latest == null) {
            return request;
        }
        return new SchemaRequest(
                latest.text(),
                latest.type(),
                latest.references(),
                request.metadata() == null ? latest.metadata() : request.metadata(),
                request.ruleSet() == null ? latest.ruleSet() : request.ruleSet(),
                request.id(),
                request.version());
    }

    /**
     * The GUID depends on the text, so an import keeps the one that its id has here or had in the
     * other registry.
     */
    private String importedText(RegistryImage image, SchemaContent sent, ParsedSchema parsed) {
        RegisteredSchema known = image.schema(subject.context(), id(image, sent));
        if (known != null && parsing.parse(image, known).text().equals(parsed.text())) {
            return known.text();
        }
        return sent.hasStoredLayout() && !SchemaLookup.normalizes(image, subject, isNormalized)
                ? sent.text()
                : parsed.text();
    }

    private Stream<RegisteredSchema> withDefinition(RegistryImage image, SchemaRequest wanted) {
        return lookup.withDefinition(image, subject, wanted, isNormalized)
                .filter(each -> !each.isDeleted());
    }

    /** Whether it has the id and the version that the request specifies, where -1 is the latest. */
    private boolean isRequested(RegisteredSchema schema, @Nullable RegisteredSchema latest) {
        Integer id = request.id();
        int version = Objects.requireNonNullElse(request.version(), 0);
        return (id == null || id < 0 || id == schema.id())
                && (version == 0
                        || (version < 0 ? schema.equals(latest) : version == schema.version()));
    }

    /**
     * The version that the request names, or null if it needs a new one. Serializers register their
     * schema at every start, usually without its metadata and rules.
     */
    public @Nullable RegisteredSchema existing(RegistryImage image) {
        RegisteredSchema latest = image.latest(subject.text());
        if (latest == null) {
            return null;
        }
        SchemaRequest wanted = completed(latest);
        DataContract sent = wanted.contract();
        DataContract inherited = sent.inherit(latest, Scope.config(image, subject.text()));
        List<Predicate<RegisteredSchema>> preferences =
                request.hasId()
                        ? List.of(each ->
                                sent.isSameAs(each)
                                        && each.content()
                                                .hasReferencesOf(
                                                        wanted.pinned(image, subject).content()))
                        : request.hasText()
                                ? List.of(sent::isSameAs, inherited::isSameAs, sent::matches)
                                : List.of(inherited::isSameAs);
        return preferences.stream()
                .flatMap(preferred ->
                        withDefinition(image, wanted)
                                .filter(each -> isRequested(each, latest))
                                .filter(preferred)
                                .findFirst()
                                .stream())
                .findFirst()
                .orElse(null);
    }

    /** Clients would fetch the schema of the other subject. */
    private void requireNoAliases(RegistryImage image, List<SchemaReference> references) {
        for (SchemaReference reference : references) {
            String used = reference.subjectFrom(subject.text());
            if (!image.resolve(used).equals(used)) {
                throw RegistryException.invalidSchema(
                        "the referenced subject "
                                + used
                                + " is an alias: refer to "
                                + image.resolve(used));
            }
        }
    }

    private int version(Collection<RegisteredSchema> versions, Mode mode) {
        int next = 1 + versions.stream().mapToInt(RegisteredSchema::version).max().orElse(0);
        Integer wanted = request.version();
        if (wanted == null || wanted <= 0) {
            if (next < 0) {
                throw RegistryException.notPermitted(
                        "Subject "
                                + subject
                                + " has the highest version, "
                                + Integer.MAX_VALUE
                                + ": use another subject");
            }
            return next;
        }
        if (wanted != next && mode != Mode.IMPORT) {
            throw RegistryException.invalidSchema(
                    "Version is not one more than previous version: it is "
                            + wanted
                            + ", and the next one is "
                            + next);
        }
        return wanted;
    }

    private int id(RegistryImage image, SchemaContent content) {
        Integer wanted = request.id();
        if (wanted != null && wanted >= 0) {
            if (wanted > Math.max(IMPORTED_ID_MAX, image.lastId(subject.context()))) {
                throw RegistryException.notPermitted(
                        "The id "
                                + wanted
                                + " exceeds the limit of "
                                + IMPORTED_ID_MAX
                                + ", which leaves room for later schemas: use a lower id");
            }
            return wanted;
        }
        Integer known = image.idOf(subject.context(), content);
        if (known == null && image.lastId(subject.context()) == Integer.MAX_VALUE) {
            throw RegistryException.notPermitted(
                    "The context has reached the highest id, "
                            + Integer.MAX_VALUE
                            + ": import the schema with an unused id, or use another context");
        }
        return known == null ? image.lastId(subject.context()) + 1 : known;
    }

    private List<RegistryEntry> entries(RegistryImage image, RegisteredSchema schema) {
        List<RegistryEntry> entries = new ArrayList<>();
        if (!subject.isInDefaultContext() && !image.contexts().contains(subject.context())) {
            entries.add(new ContextWritten(subject.context(), false));
        }
        entries.add(new SchemaWritten(schema));
        // The new version has the same id, so it replaces the deleted ones for reading old records.
        for (RegisteredSchema each : image.versions(schema.subject()).values()) {
            if (each.isDeleted()
                    && each.id() == schema.id()
                    && each.version() < schema.version()
                    && image.referrersOf(each).isEmpty()) {
                entries.add(new SchemaRemoved(each.subject(), each.version()));
            }
        }
        return entries;
    }
}
