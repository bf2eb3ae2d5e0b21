package io.taffrail.schema.rules;

import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.SchemaContent;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.format.ParsedSchema;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds registered schemas by text or by id. */
public final class SchemaLookup {

    private final Parsing parsing;

    public SchemaLookup(Parsing parsing) {
        this.parsing = parsing;
    }

    /** Parses a client's schema into the form in which the subject stores its schemas. */
    public ParsedSchema parse(
            RegistryImage image, Subject subject, SchemaRequest request, boolean isNormalized) {
        SubjectConfig config = Scope.config(image, subject.text());
        ParsedSchema parsed =
                parsing.parseRegistered(
                        image, subject.context(), request.pinned(image, subject).content());
        return isNormalized || Boolean.TRUE.equals(config.normalize())
                ? parsed.normalized()
                : parsed;
    }

    /**
     * The version of the subject that has this text.
     *
     * @throws Refusal if there is none
     */
    public RegisteredSchema find(
            RegistryImage image,
            Subject subject,
            SchemaRequest request,
            boolean isNormalized,
            boolean isDeletedToo) {
        String name = subject.text();
        boolean isKnown = isDeletedToo ? !image.versions(name).isEmpty() : image.hasSubject(name);
        if (!isKnown) {
            throw RegistryException.unknownSubject(name);
        }
        ParsedSchema parsed = parse(image, subject, request, isNormalized);
        var wanted =
                new SchemaContent(
                        parsed.type(),
                        parsed.text(),
                        request.pinned(image, subject).references(),
                        null,
                        null);
        return image.versions(name).values().stream()
                .filter(each -> isDeletedToo || !each.isDeleted())
                .filter(each ->
                        parsing.hasDefinition(image, each, wanted)
                                && request.contract().matches(each))
                .reduce((_, later) -> later)
                .orElseThrow(RegistryException::unknownSchema);
    }

    /**
     * The schema with the id, or null. Without a context, the default context is searched first,
     * and then the others.
     *
     * @param within the context, or a preferred subject; null for any
     */
    public static @Nullable RegisteredSchema byId(
            RegistryImage image, int id, @Nullable Subject within) {
        if (within != null && !within.isInDefaultContext()) {
            return image.schema(within.context(), id);
        }
        RegisteredSchema first = null;
        for (String context : contexts(image)) {
            String subject = within == null ? "" : new Subject(context, within.name()).text();
            for (RegisteredSchema each : image.versionsOf(context, id)) {
                if (within == null || each.subject().equals(subject)) {
                    return each;
                }
                first = first == null ? each : first;
            }
        }
        return first;
    }

    /** All contexts, starting with the default context. */
    public static List<String> contexts(RegistryImage image) {
        List<String> contexts = new ArrayList<>();
        contexts.add(Subject.DEFAULT_CONTEXT);
        contexts.addAll(image.contexts());
        return contexts;
    }
}
