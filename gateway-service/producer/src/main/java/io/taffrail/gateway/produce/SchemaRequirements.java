package io.taffrail.gateway.produce;

import io.taffrail.gateway.schema.SchemaRequirement;

/** A topic's schema requirements for its keys and values. */
public record SchemaRequirements(SchemaRequirement ofKeys, SchemaRequirement ofValues) {

    static final SchemaRequirements NONE =
            new SchemaRequirements(SchemaRequirement.NONE, SchemaRequirement.NONE);
}
