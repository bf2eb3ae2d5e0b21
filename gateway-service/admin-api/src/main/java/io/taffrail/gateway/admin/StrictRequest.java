package io.taffrail.gateway.admin;

/**
 * A request body whose unknown fields are rejected, because ignoring them would change its meaning.
 */
public interface StrictRequest {}
