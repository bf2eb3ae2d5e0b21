package io.taffrail.gateway.produce;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.schema.DataEncoder;
import io.taffrail.gateway.schema.DataForm;
import io.taffrail.gateway.schema.EncodedData;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.gateway.schema.OnlyEncoded;
import io.taffrail.gateway.schema.SchemaRequirement;
import io.taffrail.gateway.schema.TopicSubjects;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Looks up the current record form of a topic, once per batch. Thread-safe. */
final class RecordForms {

    private static final CallResult<RecordForm> PLAIN = CallResult.of(RecordForm.PLAIN);

    private final KnownSchemas schemas;
    private final Function<String, SchemaRequirements> needs;
    private final Predicate<String> isCompacted;
    private final ConcurrentHashMap<String, Topic> topics = new ConcurrentHashMap<>();

    /** A topic's cached form, which is rebuilt when its schemas or settings change. */
    private static final class Topic {
        private volatile Last last = new Last(null, SchemaRequirements.NONE, false, PLAIN);
    }

    /**
     * @param state the registry's state when the form was built
     */
    private record Last(
            @Nullable Object state,
            SchemaRequirements needs,
            boolean isCompacted,
            CallResult<RecordForm> form) {}

    /**
     * @param needs the schema requirements of a topic's settings
     */
    RecordForms(
            KnownSchemas schemas,
            Function<String, SchemaRequirements> needs,
            Predicate<String> isCompacted) {
        this.isCompacted = isCompacted;
        this.schemas = schemas;
        this.needs = needs;
    }

    /** Rejected while it is unknown whether the topic has schemas. */
    CallResult<RecordForm> of(TopicImage image) {
        if (image.internal()) {
            return PLAIN;
        }
        Topic topic = topics.get(image.name());
        if (topic == null) {
            // Its schema may have just been registered at another gateway.
            schemas.catchUp();
            topic = topics.computeIfAbsent(image.name(), _ -> new Topic());
        }
        Object state = schemas.state();
        SchemaRequirements now = needs.apply(image.name());
        Last last = topic.last;
        boolean isTable = isCompacted.test(image.name());
        if (state == null
                || last.state() != state
                || !last.needs().equals(now)
                || last.isCompacted() != isTable) {
            last = new Last(state, now, isTable, find(image.name(), now, isTable));
            if (last.form() instanceof CallResult.Success) {
                topic.last = last;
            }
        }
        return last.form();
    }

    /** Not cached, because the topic may never be created. */
    CallResult<RecordForm> ofNew(String topic) {
        schemas.catchUp();
        return find(topic, needs.apply(topic), isCompacted.test(topic));
    }

    private CallResult<RecordForm> find(String topic, SchemaRequirements now, boolean isTable) {
        TopicSubjects subjects = TopicSubjects.of(topic);
        CallResult<Optional<KnownSchema>> key = schemas.latest(subjects.key());
        if (!(key instanceof CallResult.Success<Optional<KnownSchema>>(var ofKeys))) {
            return key.map(_ -> RecordForm.PLAIN);
        }
        CallResult<Optional<KnownSchema>> value = schemas.latest(subjects.value());
        if (!(value instanceof CallResult.Success<Optional<KnownSchema>>(var ofValues))) {
            return value.map(_ -> RecordForm.PLAIN);
        }
        DataForm values = form(ofValues, now.ofValues(), subjects.value());
        var originals = new OriginalSchemas(schemas, topic);
        return (isTable ? KeyVersions.of(schemas, topic) : CallResult.of(KeyVersions.NONE))
                .map(versions -> {
                    DataForm keys = form(ofKeys, now.ofKeys(), subjects.key());
                    boolean isPlain = keys == null && values == null;
                    return new RecordForm(keys, values, isPlain, originals, versions);
                });
    }

    private @Nullable DataForm form(
            Optional<KnownSchema> schema, SchemaRequirement need, String subject) {
        var encoded = new EncodedData(schemas, need, subject);
        if (schema.isPresent()) {
            return new DataEncoder(schema.get(), encoded);
        }
        return need == SchemaRequirement.NONE ? null : new OnlyEncoded(encoded);
    }

    /** Removes the forms of deleted topics. */
    void keepOnly(Predicate<String> topicExists) {
        topics.keySet().removeIf(topic -> !topicExists.test(topic));
    }
}
