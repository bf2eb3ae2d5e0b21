package io.taffrail.gateway.rest.v3;

/** A body whose unknown members are refused, since without them it would mean something else. */
public interface StrictRequest {}
