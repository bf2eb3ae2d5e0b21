package io.taffrail.gateway.produce;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.schema.DataEncoder;
import io.taffrail.gateway.schema.DataForm;
import io.taffrail.gateway.schema.EncodedData;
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

/** Finds how records of a topic are written now; asked once for each batch. Any thread. */
final class RecordForms {

    private static final Answer<RecordForm> PLAIN = Answer.of(RecordForm.PLAIN);

    private final KnownSchemas schemas;
    private final Function<String, SchemaNeeds> needs;
    private final ConcurrentHashMap<String, Topic> topics = new ConcurrentHashMap<>();

    /** The last form of a topic, which is made anew when its schemas or settings change. */
    private static final class Topic {
        private final TopicSubjects subjects;
        private volatile Last last = new Last(null, SchemaNeeds.NONE, PLAIN);

        Topic(String name) {
            this.subjects = TopicSubjects.of(name);
        }
    }

    /**
     * @param state of what was registered then
     */
    private record Last(@Nullable Object state, SchemaNeeds needs, Answer<RecordForm> form) {}

    /**
     * @param needs what a topic asks for by its settings
     */
    RecordForms(KnownSchemas schemas, Function<String, SchemaNeeds> needs) {
        this.schemas = schemas;
        this.needs = needs;
    }

    /** Refused as long as it is not known whether the topic has schemas. */
    Answer<RecordForm> of(TopicImage image) {
        if (image.internal()) {
            return PLAIN;
        }
        Topic topic = topics.get(image.name());
        if (topic == null) {
            // Its schema may have been registered just now, at another gateway.
            schemas.catchUp();
            topic = topics.computeIfAbsent(image.name(), Topic::new);
        }
        Object state = schemas.state();
        SchemaNeeds now = needs.apply(image.name());
        Last last = topic.last;
        if (state == null || last.state() != state || !last.needs().equals(now)) {
            last = new Last(state, now, find(topic.subjects, now));
            if (last.form() instanceof Answer.Given) {
                topic.last = last;
            }
        }
        return last.form();
    }

    private Answer<RecordForm> find(TopicSubjects subjects, SchemaNeeds now) {
        Answer<Optional<KnownSchema>> key = schemas.latest(subjects.key());
        if (!(key instanceof Answer.Given<Optional<KnownSchema>>(var ofKeys))) {
            return key.map(_ -> RecordForm.PLAIN);
        }
        Answer<Optional<KnownSchema>> value = schemas.latest(subjects.value());
        if (!(value instanceof Answer.Given<Optional<KnownSchema>>(var ofValues))) {
            return value.map(_ -> RecordForm.PLAIN);
        }
        boolean isPlain = ofKeys.isEmpty() && ofValues.isEmpty() && now.equals(SchemaNeeds.NONE);
        return isPlain
                ? PLAIN
                : Answer.of(
                        new RecordForm(
                                form(ofKeys, now.ofKeys(), subjects.key()),
                                form(ofValues, now.ofValues(), subjects.value()),
                                false));
    }

    private @Nullable DataForm form(Optional<KnownSchema> schema, SchemaNeed need, String subject) {
        var encoded = new EncodedData(schemas, need, subject);
        if (schema.isPresent()) {
            return new DataEncoder(schema.get(), encoded);
        }
        return need == SchemaNeed.NONE ? null : new OnlyEncoded(encoded);
    }

    /** Forgets deleted topics. */
    void keepOnly(Predicate<String> topicExists) {
        topics.keySet().removeIf(topic -> !topicExists.test(topic));
    }
}
