package io.taffrail.kernel.access;

/**
 * The quota that applies to a client.
 *
 * @param sharers the entity that shares it, with defaults replaced by actual names: a user's quota
 *     is shared by all of the user's clients, and a default gives each entity its own quota
 */
public record QuotaLimit(QuotaEntity sharers, double value) {}
