package io.taffrail.gateway.produce;

import io.taffrail.gateway.schema.SchemaNeed;

/** A topic's schema requirements for its keys and values. */
public record SchemaNeeds(SchemaNeed ofKeys, SchemaNeed ofValues) {

    static final SchemaNeeds NONE = new SchemaNeeds(SchemaNeed.NONE, SchemaNeed.NONE);
}
