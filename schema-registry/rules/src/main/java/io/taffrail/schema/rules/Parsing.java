package io.taffrail.schema.rules;

import io.taffrail.schema.Reference;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaContent;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.format.InvalidSchema;
import io.taffrail.schema.format.ParsedSchema;
import io.taffrail.schema.format.SchemaSource;
import io.taffrail.schema.format.SchemaSource.NamedText;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses schemas together with those that they refer to. */
public final class Parsing {

    /** Turns a source into a schema; it may remember what it has parsed. */
    @FunctionalInterface
    public interface Parser {
        ParsedSchema parse(SchemaSource source) throws InvalidSchema;

        /** The same for a schema that an older registry may have accepted with less care. */
        default ParsedSchema parseRegistered(SchemaSource source) throws InvalidSchema {
            return parse(source);
        }
    }

    private static final int REFERENCES_MAX = 1_000;

    private final Parser parser;

    public Parsing(Parser parser) {
        this.parser = parser;
    }

    /** A schema that is registered. */
    public ParsedSchema parse(RegistryImage image, RegisteredSchema schema) {
        return parseRegistered(image, Subject.parse(schema.subject()).context(), schema.content());
    }

    /**
     * Whether it is the same definition. Avro's serializers send theirs with the references
     * inlined.
     */
    boolean hasDefinition(RegistryImage image, RegisteredSchema schema, SchemaContent sent) {
        boolean mayBeInlined =
                sent.type() == SchemaType.AVRO
                        && schema.type() == SchemaType.AVRO
                        && sent.references().isEmpty()
                        && !schema.references().isEmpty();
        try {
            return mayBeInlined
                    ? sent.text().equals(parse(image, schema).formatted("resolved"))
                    : schema.content().hasDefinitionOf(sent);
        } catch (Refusal _) {
            // An earlier release may have removed a reference.
            return false;
        }
    }

    /** A schema that may be registered, and is not about to be. */
    ParsedSchema parseRegistered(RegistryImage image, String context, SchemaContent content) {
        try {
            return parser.parseRegistered(source(image, context, content));
        } catch (InvalidSchema e) {
            throw invalid(content, e);
        }
    }

    /**
     * @param context in which the names of subjects are meant
     * @throws Refusal when it or a reference is none
     */
    public ParsedSchema parse(RegistryImage image, String context, SchemaContent content) {
        try {
            return parser.parse(source(image, context, content));
        } catch (InvalidSchema e) {
            throw invalid(content, e);
        }
    }

    private static SchemaSource source(RegistryImage image, String context, SchemaContent content) {
        Map<String, NamedText> known = new LinkedHashMap<>();
        gather(image, context, content.references(), known, new HashSet<>());
        return new SchemaSource(content.type(), content.text(), List.copyOf(known.values()));
    }

    private static Refusal invalid(SchemaContent content, InvalidSchema e) {
        return Refusal.invalidSchema(
                "Invalid schema of type " + content.type() + ", details: " + e.getMessage());
    }

    /** Each behind those that it needs itself, and once, whatever names it. */
    private static void gather(
            RegistryImage image,
            String context,
            List<Reference> references,
            Map<String, NamedText> known,
            Set<RegisteredSchema> enclosing) {
        for (Reference reference : references) {
            if (known.containsKey(reference.name())) {
                continue;
            }
            if (known.size() + enclosing.size() >= REFERENCES_MAX) {
                throw Refusal.invalidSchema(
                        "the schema has more than "
                                + REFERENCES_MAX
                                + " direct and indirect references: split it");
            }
            Subject subject = Subject.within(context, reference.subject());
            RegisteredSchema used = image.versions(subject.text()).get(reference.version());
            if (used == null) {
                throw Refusal.invalidSchema(
                        "No schema reference found for subject \""
                                + subject
                                + "\" and version "
                                + reference.version()
                                + ": register it first");
            }
            if (!enclosing.add(used)) {
                throw Refusal.invalidSchema(
                        "version "
                                + used.version()
                                + " of subject "
                                + subject
                                + " refers to itself: use a version without that cycle");
            }
            gather(image, subject.context(), used.references(), known, enclosing);
            enclosing.remove(used);
            known.put(reference.name(), new NamedText(reference.name(), used.text()));
        }
    }
}
