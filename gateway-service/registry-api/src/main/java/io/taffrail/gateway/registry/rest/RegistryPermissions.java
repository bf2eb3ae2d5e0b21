package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.schema.TopicSubjects;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.rules.RegistryChange;
import io.taffrail.schema.rules.RegistryException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Derives the permissions on a subject from those on its topic: a user who may write records may
 * register their schemas. Kafka has no separate permission for schemas.
 */
final class RegistryPermissions {

    private RegistryPermissions() {}

    /** Any authenticated user may read schemas by id, which is needed to read records. */
    static void requireUser(CallerAccess caller) {
        Rejection rejection = caller.authenticationError();
        if (rejection == null && caller.scope() != null) {
            rejection =
                    new Rejection(
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                            "a browser token is valid only for the records of its topic");
        }
        reject(rejection);
    }

    /**
     * Also records the subject for the audit trail, with its context and after resolving an alias.
     *
     * @param subject null for the whole registry
     */
    static void require(RegistryRequest request, Operation operation, @Nullable String subject) {
        HttpCall call = request.call();
        if (subject == null || Subject.parse(subject).name().isEmpty()) {
            call.require(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
        } else {
            PlanRequest.markTarget(call.request(), subject);
            reject(denial(request, operation, subject, () -> null));
        }
    }

    /**
     * Checks a registration again, now that its schema is known. A caller who may only create the
     * subject gets a change that fails if another request creates it first.
     */
    static RegistryChange<RegisteredSchema> permitted(
            RegistryRequest request,
            String subject,
            RegistryChange<RegisteredSchema> registration) {
        Supplier<@Nullable RegisteredSchema> added =
                () -> request.registry().validate(request.registry().known(), registration);
        if (denialByTopic(request, Operation.WRITE, subject, added) == null) {
            return registration;
        }
        reject(denial(request, Operation.WRITE, subject, added));
        return (image, nowMs) -> {
            var decision = registration.decide(image, nowMs);
            if (!decision.entries().isEmpty() && !image.versions(subject).isEmpty()) {
                throw RegistryException.notPermitted(
                        "Subject "
                                + subject
                                + " already has another schema: adding a version needs WRITE on its name");
            }
            return decision;
        };
    }

    /** A reference reveals the schema and prevents its deletion. */
    static void requireVisible(RegistryRequest request, String subject) {
        reject(denial(request, Operation.DESCRIBE, subject, () -> null));
    }

    static boolean allows(RegistryRequest request, Operation operation, String subject) {
        return denial(request, operation, subject, () -> null) == null;
    }

    /** Whether lists show the subject. They omit the files that other teams import. */
    static boolean maySee(RegistryRequest request, String subject) {
        return denialByTopic(request, Operation.DESCRIBE, subject, () -> null) == null;
    }

    static boolean isDenied(RegistryRequest request, Operation operation, String subject) {
        return request.call()
                .caller()
                .now()
                .isDenied(operation, ResourceKind.TOPIC, TopicSubjects.topicOf(subject));
    }

    /**
     * Protobuf serializers register each import under its file name. Unless an ACL gives that name
     * an owner, any producer may create it, but none may change it.
     */
    private static @Nullable Rejection denial(
            RegistryRequest request,
            Operation operation,
            String subject,
            Supplier<@Nullable RegisteredSchema> added) {
        Rejection rejection = denialByTopic(request, operation, subject, added);
        if (rejection == null
                || !subject.endsWith(".proto")
                || isDenied(request, operation, subject)
                || !request.call().caller().now().allowsAny(Operation.WRITE, ResourceKind.TOPIC)
                || request.registry().hasOwner(subject)) {
            return rejection;
        }
        boolean isShared =
                switch (operation) {
                    case DESCRIBE -> true;
                    case WRITE ->
                            !(added.get() instanceof RegisteredSchema schema)
                                    || (schema.version() == 1
                                            && schema.type() == SchemaType.PROTOBUF);
                    default -> false;
                };
        return isShared ? null : rejection;
    }

    private static @Nullable Rejection denialByTopic(
            RegistryRequest request,
            Operation operation,
            String subject,
            Supplier<@Nullable RegisteredSchema> added) {
        CallerAccess caller = request.call().caller();
        String own = TopicSubjects.topicOf(subject);
        Rejection rejection = caller.rejection(operation, ResourceKind.TOPIC, own);
        if (rejection == null || isDenied(request, operation, subject)) {
            return rejection;
        }
        boolean mayBeShared = operation == Operation.DESCRIBE || operation == Operation.WRITE;
        return request.registry().topicsOf(subject, mayBeShared, added.get()).stream()
                        .anyMatch(
                                topic -> caller.now().allows(operation, ResourceKind.TOPIC, topic))
                ? null
                : rejection;
    }

    private static void reject(@Nullable Rejection rejection) {
        if (rejection != null) {
            throw new ProblemException(Problem.of(rejection));
        }
    }
}
