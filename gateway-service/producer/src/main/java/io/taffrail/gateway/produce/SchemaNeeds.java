package io.taffrail.gateway.produce;

import io.taffrail.gateway.schema.SchemaNeed;

/** What a topic asks of its keys and of its values. */
public record SchemaNeeds(SchemaNeed ofKeys, SchemaNeed ofValues) {

    static final SchemaNeeds NONE = new SchemaNeeds(SchemaNeed.NONE, SchemaNeed.NONE);
}
