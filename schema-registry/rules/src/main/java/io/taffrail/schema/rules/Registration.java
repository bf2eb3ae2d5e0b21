package io.taffrail.schema.rules;

import io.taffrail.schema.Mode;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntry.ContextWritten;
import io.taffrail.schema.RegistryEntry.SchemaRemoved;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaContent;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.format.ParsedSchema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives a schema the next version of a subject. A schema that the subject has already keeps its
 * version, and one that another subject has keeps its id.
 */
public final class Registration implements Change<RegisteredSchema> {

    private final Parsing parsing;
    private final Subject subject;
    private final SchemaRequest request;
    private final boolean isNormalized;

    /**
     * @param isNormalized whether the sender wants the schema in its normal form
     */
    public Registration(
            Parsing parsing, Subject subject, SchemaRequest request, boolean isNormalized) {
        this.parsing = parsing;
        this.subject = subject;
        this.request = request;
        this.isNormalized = isNormalized;
    }

    @Override
    public Decision<RegisteredSchema> decide(RegistryImage image, long nowMs) {
        String name = subject.text();
        if (!subject.isValid()) {
            throw Refusal.invalidSubject(name);
        }
        Mode mode = Scope.mode(image, name);
        requireMode(mode, name);
        SubjectConfig config = Scope.config(image, name);
        SchemaRequest wanted = completed(image.latest(name));
        boolean normalizes = isNormalized || Boolean.TRUE.equals(config.normalize());
        ParsedSchema parsed = parse(image, wanted.content(), mode, normalizes);
        SchemaContent content = stored(wanted, parsed);

        Integer knownId = image.idOf(subject.context(), content);
        boolean isWantedId =
                request.id() == null || request.id() < 0 || request.id().equals(knownId);
        if (knownId != null && isWantedId) {
            RegisteredSchema known = registered(image.versions(name).values(), knownId);
            if (known != null) {
                return new Decision<>(List.of(), known);
            }
        }
        if (mode != Mode.IMPORT) {
            requireCompatible(image, parsed, config);
        }
        int version = version(image.versions(name).values(), mode);
        int id = id(image, content, knownId);
        var schema =
                new RegisteredSchema(
                        name,
                        version,
                        id,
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
        boolean isImport = request.id() != null && request.id() >= 0;
        if (mode.isReadOnly()) {
            throw Refusal.notPermitted("Subject " + name + " is in read-only mode");
        }
        if (isImport && mode != Mode.IMPORT) {
            throw Refusal.notPermitted(
                    "Subject "
                            + name
                            + " is not in import mode: omit the id, or set the mode to IMPORT first");
        }
        if (!isImport && mode != Mode.READWRITE) {
            throw Refusal.notPermitted(
                    "Subject " + name + " is not in read-write mode: it is in " + mode);
        }
    }

    /** Without a text, it is the newest schema with other metadata or rules. */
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

    private ParsedSchema parse(
            RegistryImage image, SchemaContent content, Mode mode, boolean normalizes) {
        // Records were written with an imported schema, even if it is invalid by today's rules.
        ParsedSchema parsed =
                mode == Mode.IMPORT
                        ? parsing.parseRegistered(image, subject.context(), content)
                        : parsing.parse(image, subject.context(), content);
        return normalizes ? parsed.normalized() : parsed;
    }

    private static SchemaContent stored(SchemaRequest request, ParsedSchema parsed) {
        return new SchemaContent(
                parsed.type(),
                parsed.text(),
                request.references(),
                request.metadata(),
                request.ruleSet());
    }

    private static @Nullable RegisteredSchema registered(
            Collection<RegisteredSchema> versions, int id) {
        RegisteredSchema found = null;
        for (RegisteredSchema each : versions) {
            found = each.id() == id && !each.isDeleted() ? each : found;
        }
        return found;
    }

    private void requireCompatible(RegistryImage image, ParsedSchema parsed, SubjectConfig config) {
        List<RegisteredSchema> before =
                image.versions(subject.text()).values().stream()
                        .filter(each -> !each.isDeleted())
                        .toList();
        List<String> objections =
                new Comparison(parsing)
                        .objections(
                                image,
                                parsed,
                                before,
                                config.compatibility() == null
                                        ? Scope.DEFAULT_COMPATIBILITY
                                        : config.compatibility());
        if (!objections.isEmpty()) {
            throw Refusal.incompatible(subject.text(), objections);
        }
    }

    private int version(Collection<RegisteredSchema> versions, Mode mode) {
        int next = 1 + versions.stream().mapToInt(RegisteredSchema::version).max().orElse(0);
        Integer wanted = request.version();
        if (wanted == null || wanted <= 0) {
            return next;
        }
        if (wanted != next && mode != Mode.IMPORT) {
            throw Refusal.invalidSchema(
                    "Version is not one more than previous version: it is "
                            + wanted
                            + ", and the next one is "
                            + next);
        }
        return wanted;
    }

    private int id(RegistryImage image, SchemaContent content, @Nullable Integer knownId) {
        Integer wanted = request.id();
        if (wanted == null || wanted < 0) {
            return knownId == null ? image.lastId(subject.context()) + 1 : knownId;
        }
        RegisteredSchema other = image.schema(subject.context(), wanted);
        if (other != null && !other.text().equals(content.text())) {
            throw Refusal.notPermitted(
                    "Overwrite new schema with id " + wanted + " is not permitted.");
        }
        return wanted;
    }

    private List<RegistryEntry> entries(RegistryImage image, RegisteredSchema schema) {
        List<RegistryEntry> entries = new ArrayList<>();
        if (!subject.isInDefaultContext() && !image.contexts().contains(subject.context())) {
            entries.add(new ContextWritten(subject.context(), false));
        }
        entries.add(new SchemaWritten(schema));
        // Its id reads old records by the new version from now on.
        for (RegisteredSchema each : image.versions(schema.subject()).values()) {
            if (each.isDeleted() && each.id() == schema.id() && each.version() < schema.version()) {
                entries.add(new SchemaRemoved(each.subject(), each.version()));
            }
        }
        return entries;
    }
}
