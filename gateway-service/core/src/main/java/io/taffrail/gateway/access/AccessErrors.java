package io.taffrail.gateway.access;

import io.taffrail.gateway.access.CallerAccess.Identity;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;

/** The errors for callers that are unauthorized or throttled. */
final class AccessErrors {

    private static final long MS_PER_S = 1_000;

    private AccessErrors() {}

    static Rejection of(Identity by, Operation operation, ResourceKind kind, String name) {
        String what = kind == ResourceKind.CLUSTER ? "the cluster" : describe(kind) + " " + name;
        if (CallerAccess.isAnonymous(by)) {
            return new Rejection(
                    ErrorCode.SASL_AUTHENTICATION_FAILED,
                    "permission is required to "
                            + operation
                            + " "
                            + what
                            + ": authenticate as an authorized user");
        }
        return new Rejection(
                switch (kind) {
                    case TOPIC -> ErrorCode.TOPIC_AUTHORIZATION_FAILED;
                    case GROUP -> ErrorCode.GROUP_AUTHORIZATION_FAILED;
                    case CLUSTER, TRANSACTIONAL_ID, DELEGATION_TOKEN, USER ->
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
                },
                by.scope() == null
                        ? "%s is not authorized to %s %s: add an ACL that allows it"
                                .formatted(by.caller().principal(), operation, what)
                        : "this token is valid only for topic %s and cannot %s %s"
                                .formatted(by.scope().topic(), operation, what));
    }

    private static String describe(ResourceKind kind) {
        return switch (kind) {
            case TOPIC -> "topic";
            case GROUP -> "group";
            case CLUSTER -> "cluster";
            case TRANSACTIONAL_ID -> "transactional id";
            case DELEGATION_TOKEN -> "delegation token";
            case USER -> "user";
        };
    }

    static Rejection overQuota(Identity by, QuotaKey key, long waitMs) {
        return new Rejection(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                "%s has exceeded its %s: retry in %d s"
                        .formatted(
                                by.caller().principal(),
                                key.wireName(),
                                Math.ceilDiv(waitMs, MS_PER_S)),
                waitMs);
    }

    /**
     * @param verb the verb for the message, such as "writes"
     */
    static Rejection ofKey(TokenScope scope, String verb) {
        return new Rejection(
                ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                "this token %s only records whose key %s %s"
                        .formatted(verb, scope.isPrefix() ? "starts with" : "is", scope.key()));
    }

    static Rejection tooFast(TokenScope scope, long waitMs) {
        return new Rejection(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                "this token is limited to %d records per second: retry in %d s"
                        .formatted(scope.recordsPerS(), Math.ceilDiv(waitMs, MS_PER_S)),
                waitMs);
    }
}
