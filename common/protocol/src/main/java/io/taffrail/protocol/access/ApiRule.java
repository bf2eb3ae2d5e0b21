package io.taffrail.protocol.access;

/**
 * The permissions that one API requires of its caller. Pure: the same request, permissions and
 * metadata give the same result.
 */
@FunctionalInterface
interface ApiRule {

    AuthorizationResult authorize(AuthorizationContext context);
}
