package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.registry.Registry;
import io.taffrail.kernel.access.Operation;
import io.taffrail.plan.Plan;
import io.taffrail.schema.DataContract;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.Subject;
import io.taffrail.schema.rules.Deletions;
import io.taffrail.schema.rules.Parsing;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.SchemaLookup;
import io.taffrail.schema.rules.SchemaRegistration;
import io.taffrail.schema.rules.SchemaRequest;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code /subjects}: names, versions, registration, deletion. */
final class SubjectsEndpoint {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Registry registry;
    private final Parsing parsing;
    private final RegistryRequestReader requests;

    SubjectsEndpoint(Registry registry, Parsing parsing, RegistryRequestReader requests) {
        this.registry = registry;
        this.parsing = parsing;
        this.requests = requests;
    }

    JsonNode list(RegistryRequest request) {
        RegistryImage image = registry.current();
        boolean isVerbose = request.flag("verbose");
        ArrayNode subjects = NODES.arrayNode();
        for (String name : new Listing(request).subjects(image)) {
            if (isVerbose) {
                subjects.add(SubjectSummary.of(image, name));
            } else {
                subjects.add(name);
            }
        }
        return subjects;
    }

    /** Looks up the version under which a schema is registered. */
    JsonNode lookUp(RegistryRequest request) throws IOException, InterruptedException {
        RegistryImage image = registry.current();
        Subject subject = request.subject(1, image);
        var readable = new ReadableVersions(request, image, subject.text());
        if (!readable.hasAny()) {
            RegistryPermissions.require(request, Operation.DESCRIBE, subject.text());
        }
        SchemaRequest wanted = requests.schema(request, subject);
        return new SchemaResponses(request, parsing, image)
                .version(
                        readable.find(() ->
                                new SchemaLookup(parsing)
                                        .find(
                                                image,
                                                subject,
                                                wanted,
                                                request.flag("normalize"),
                                                request.flag("deleted"))));
    }

    JsonNode deleteSubject(RegistryRequest request) {
        String subject = request.subject(1, registry.current()).text();
        RegistryPermissions.require(request, Operation.DELETE, subject);
        boolean isPermanent = request.flag("permanent");
        return numbers(
                PlannedChange.apply(
                        registry,
                        request.call(),
                        Deletions.subject(subject, isPermanent),
                        (image, versions) -> deletion(image, subject, versions, isPermanent)));
    }

    private static Plan deletion(
            RegistryImage image, String subject, List<Integer> versions, boolean isPermanent) {
        return new Plan(
                "delete_schemas",
                image.versions(subject).values().stream()
                        .filter(each -> versions.contains(each.version()))
                        .map(each ->
                                Plan.target(
                                        "subject",
                                        subject,
                                        "version",
                                        each.version(),
                                        "id",
                                        each.id(),
                                        "permanent",
                                        isPermanent))
                        .toList());
    }

    private static ArrayNode numbers(List<Integer> numbers) {
        ArrayNode response = NODES.arrayNode();
        numbers.forEach(response::add);
        return response;
    }

    JsonNode versions(RegistryRequest request) {
        RegistryImage image = registry.current();
        String subject = visible(request, image);
        boolean isDeletedOnly = request.isDeletedOnly();
        boolean isDeletedNegative = request.flag("deletedAsNegative");
        boolean hasDeleted = isDeletedOnly || isDeletedNegative || request.flag("deleted");
        if (image.versions(subject).isEmpty() || !hasDeleted && !image.hasSubject(subject)) {
            throw RegistryException.unknownSubject(subject);
        }
        return numbers(
                request.page(
                        image.versions(subject).values().stream()
                                .filter(each -> each.isDeleted() ? hasDeleted : !isDeletedOnly)
                                .map(each ->
                                        each.isDeleted() && isDeletedNegative
                                                ? -each.version()
                                                : each.version())));
    }

    private String visible(RegistryRequest request, RegistryImage image) {
        String subject = request.subject(1, image).text();
        RegistryPermissions.require(request, Operation.DESCRIBE, subject);
        return subject;
    }

    JsonNode register(RegistryRequest request) throws IOException, InterruptedException {
        RegistryImage image = registry.current();
        Subject subject = request.subject(1, image);
        var readable = new ReadableVersions(request, image, subject.text());
        if (!readable.hasAny()) {
            RegistryPermissions.require(request, Operation.WRITE, subject.text());
        }
        SchemaRequest wanted = requests.schema(request, subject);
        var registration =
                new SchemaRegistration(parsing, subject, wanted, request.flag("normalize"));
        // Serializers register their schema at every start, which only reads it.
        if (registration.existing(image) instanceof RegisteredSchema known
                && readable.includes(known)) {
            PlanRequest.markUnchanged(request.call().request());
            return new SchemaResponses(request, parsing, image).version(known);
        }
        RegistryPermissions.require(request, Operation.WRITE, subject.text());
        if (wanted.hasId()) {
            // Ids are shared by all subjects of a context.
            RegistryPermissions.require(request, Operation.ALTER_CONFIGS, null);
        }
        RegisteredSchema registered =
                registry.change(
                        RegistryPermissions.permitted(request, subject.text(), registration));
        return new SchemaResponses(request, parsing, registry.image()).version(registered);
    }

    JsonNode version(RegistryRequest request) {
        RegistryImage image = registry.current();
        return new SchemaResponses(request, parsing, image)
                .version(find(request, image, request.flag("deleted")));
    }

    JsonNode deleteVersion(RegistryRequest request) {
        Integer version = request.version(3);
        String subject = request.subject(1, registry.current()).text();
        RegistryPermissions.require(request, Operation.DELETE, subject);
        boolean isPermanent = request.flag("permanent");
        return IntNode.valueOf(
                PlannedChange.apply(
                        registry,
                        request.call(),
                        Deletions.version(subject, version, isPermanent),
                        (before, deleted) ->
                                deletion(before, subject, List.of(deleted), isPermanent)));
    }

    private RegisteredSchema find(
            RegistryRequest request, RegistryImage image, boolean isDeletedToo) {
        Integer version = request.version(3);
        String subject = request.subject(1, image).text();
        return new ReadableVersions(request, image, subject)
                .find(() -> find(image, subject, version, isDeletedToo));
    }

    private static RegisteredSchema find(
            RegistryImage image, String subject, @Nullable Integer version, boolean isDeletedToo) {
        RegisteredSchema found =
                version == null ? image.latest(subject) : image.versions(subject).get(version);
        if (found != null && (isDeletedToo || !found.isDeleted())) {
            return found;
        }
        boolean isKnown =
                isDeletedToo ? !image.versions(subject).isEmpty() : image.hasSubject(subject);
        throw isKnown && version != null
                ? RegistryException.unknownVersion(version)
                : RegistryException.unknownSubject(subject);
    }

    JsonNode schema(RegistryRequest request) {
        RegistryImage image = registry.current();
        return new SchemaResponses(request, parsing, image)
                .schemaOnly(find(request, image, request.flag("deleted")));
    }

    JsonNode referencedBy(RegistryRequest request) {
        RegistryImage image = registry.current();
        return numbers(
                request.page(
                        image.referrersOf(find(request, image, true)).stream()
                                .filter(user -> !user.isDeleted())
                                .map(RegisteredSchema::id)
                                .distinct()
                                .sorted()));
    }

    /** The newest version whose metadata has the given properties. */
    JsonNode latestWith(RegistryRequest request) {
        RegistryImage image = registry.current();
        String subject = visible(request, image);
        if (!image.hasSubject(subject)) {
            throw RegistryException.unknownSubject(subject);
        }
        List<String> keys = request.call().queryAll("key");
        List<String> values = request.call().queryAll("value");
        boolean isDeletedToo = request.flag("deleted");
        return image.versions(subject).values().stream()
                .filter(each -> isDeletedToo || !each.isDeleted())
                .filter(each ->
                        keys.size() == values.size()
                                && IntStream.range(0, keys.size())
                                        .allMatch(i ->
                                                values.get(i)
                                                        .equals(
                                                                DataContract.of(each)
                                                                        .property(keys.get(i)))))
                .reduce((_, later) -> later)
                .map(new SchemaResponses(request, parsing, image)::version)
                .orElseThrow(RegistryException::unknownSchema);
    }
}
