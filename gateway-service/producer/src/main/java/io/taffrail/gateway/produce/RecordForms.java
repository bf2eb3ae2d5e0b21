package io.taffrail.gateway.produce;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.schema.DataEncoder;
import io.taffrail.gateway.schema.DataForm;
import io.taffrail.gateway.schema.EncodedData;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.gateway.schema.OnlyEncoded;
import io.taffrail.gateway.schema.SchemaNeed;
import io.taffrail.gateway.schema.TopicSubjects;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Looks up the current record form of a topic, once per batch. Thread-safe. */
final class RecordForms {

    private static final Answer<RecordForm> PLAIN = Answer.of(RecordForm.PLAIN);

    private final KnownSchemas schemas;
    private final Function<String, SchemaNeeds> needs;
    private final Predicate<String> isCompacted;
    private final ConcurrentHashMap<String, Topic> topics = new ConcurrentHashMap<>();

    /** A topic's cached form, which is rebuilt when its schemas or settings change. */
    private static final class Topic {
        private volatile Last last = new Last(null, SchemaNeeds.NONE, false, PLAIN);
    }

    /**
     * @param state the registry's state when the form was built
     */
    private record Last(
            @Nullable Object state,
            SchemaNeeds needs,
            boolean isCompacted,
            Answer<RecordForm> form) {}

    /**
     * @param needs the schema requirements of a topic's settings
     */
    RecordForms(
            KnownSchemas schemas,
            Function<String, SchemaNeeds> needs,
            Predicate<String> isCompacted) {
        this.isCompacted = isCompacted;
        this.schemas = schemas;
        this.needs = needs;
    }

    /** Rejected while it is unknown whether the topic has schemas. */
    Answer<RecordForm> of(TopicImage image) {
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
        SchemaNeeds now = needs.apply(image.name());
        Last last = topic.last;
        boolean isTable = isCompacted.test(image.name());
        if (state == null
                || last.state() != state
                || !last.needs().equals(now)
                || last.isCompacted() != isTable) {
            last = new Last(state, now, isTable, find(image.name(), now, isTable));
            if (last.form() instanceof Answer.Given) {
                topic.last = last;
            }
        }
        return last.form();
    }

    private Answer<RecordForm> find(String topic, SchemaNeeds now, boolean isTable) {
        TopicSubjects subjects = TopicSubjects.of(topic);
        Answer<Optional<KnownSchema>> key = schemas.latest(subjects.key());
        if (!(key instanceof Answer.Given<Optional<KnownSchema>>(var ofKeys))) {
            return key.map(_ -> RecordForm.PLAIN);
        }
        Answer<Optional<KnownSchema>> value = schemas.latest(subjects.value());
        if (!(value instanceof Answer.Given<Optional<KnownSchema>>(var ofValues))) {
            return value.map(_ -> RecordForm.PLAIN);
        }
        DataForm values = form(ofValues, now.ofValues(), subjects.value());
        var originals = new OriginalSchemas(schemas, topic);
        return (isTable ? KeyVersions.of(schemas, topic) : Answer.of(KeyVersions.NONE))
                .map(versions -> {
                    DataForm keys = form(ofKeys, now.ofKeys(), subjects.key());
                    boolean isPlain = keys == null && values == null;
                    return new RecordForm(keys, values, isPlain, originals, versions);
                });
    }

    private @Nullable DataForm form(Optional<KnownSchema> schema, SchemaNeed need, String subject) {
        var encoded = new EncodedData(schemas, need, subject);
        if (schema.isPresent()) {
            return new DataEncoder(schema.get(), encoded);
        }
        return need == SchemaNeed.NONE ? null : new OnlyEncoded(encoded);
    }

    /** Removes the forms of deleted topics. */
    void keepOnly(Predicate<String> topicExists) {
        topics.keySet().removeIf(topic -> !topicExists.test(topic));
    }
}
