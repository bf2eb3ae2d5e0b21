package io.taffrail.gateway.registry.rest;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.schema.TopicSubjects;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.schema.Subject;
import org.jspecify.annotations.Nullable;

/**
 * What a user may do with a subject follows from the rights to its topic: who may write records may
 * register their schemas. Kafka has no right of its own for schemas.
 */
final class RegistryRights {

    private RegistryRights() {}

    /** Schemas are read by their ids by all who are signed in, as their records are. */
    static void requireUser(CallerAccess caller) {
        Rejected objection = caller.end();
        if (objection == null && caller.scope() != null) {
            objection =
                    new Rejected(
                            Rejection.CLUSTER_AUTHORIZATION_FAILED,
                            "a browser token is valid only for the records of its topic");
        }
        if (objection != null) {
            throw new ProblemException(Problem.of(objection));
        }
    }

    /**
     * Also records the subject for the audit trail, with its context and after resolving an alias.
     *
     * @param subject null for the whole registry
     */
    static void require(HttpCall call, Operation operation, @Nullable String subject) {
        if (subject == null || Subject.parse(subject).name().isEmpty()) {
            call.require(operation, ResourceKind.CLUSTER, ResourceKind.CLUSTER_NAME);
        } else {
            PlanRequest.markTarget(call.request(), subject);
            call.require(operation, ResourceKind.TOPIC, TopicSubjects.topicOf(subject));
        }
    }

    static boolean maySee(CallerAccess caller, String subject) {
        return caller.objection(
                        Operation.DESCRIBE, ResourceKind.TOPIC, TopicSubjects.topicOf(subject))
                == null;
    }
}
