package io.taffrail.gateway.schema;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.gateway.schema.KnownSchemas.RelatedSchema;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.SchemaType;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The empty set of schemas of a gateway without a registry. */
final class NoSchemas implements KnownSchemas {

    private static final CallResult<Optional<KnownSchema>> NO_SCHEMA =
            CallResult.of(Optional.empty());

    @Override
    public Object state() {
        return this;
    }

    @Override
    public void catchUp() {}

    @Override
    public CallResult<Optional<KnownSchema>> latest(String subject) {
        return NO_SCHEMA;
    }

    @Override
    public CallResult<Optional<KnownSchema>> version(String subject, int version) {
        return NO_SCHEMA;
    }

    @Override
    public CallResult<SortedMap<Integer, KnownSchema>> versions(String subject) {
        return CallResult.of(Collections.emptySortedMap());
    }

    @Override
    public boolean isRegisteredUnder(String subject, int id) {
        return false;
    }

    @Override
    public @Nullable KnownSchema byId(int id) {
        return null;
    }

    @Override
    public @Nullable KnownSchema byHeader(SchemaHeader header) {
        return null;
    }

    @Override
    public @Nullable RelatedSchema inTopic(String topic, boolean isKey, int id) {
        return null;
    }

    @Override
    public CallResult<KnownSchema> register(String subject, SchemaType type, String text) {
        return CallResult.failure(
                ErrorCode.INVALID_REQUEST, "this gateway has no schema registry to register it in");
    }

    @Override
    public CallResult<Boolean> mayEncodeKeys(String topic) {
        return CallResult.of(false);
    }
}
