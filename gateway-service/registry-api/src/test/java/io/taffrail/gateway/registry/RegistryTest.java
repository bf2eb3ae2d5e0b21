package io.taffrail.gateway.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.RegistryEntry.SchemaWritten;
import io.taffrail.schema.SchemaReference;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.SubjectConfig;
import io.taffrail.schema.rules.Deletions;
import io.taffrail.schema.rules.RegistryChange;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.SchemaLookup;
import io.taffrail.schema.rules.SchemaRegistration;
import io.taffrail.schema.rules.SchemaRequest;
import io.taffrail.schema.rules.SettingChanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RegistryTest {

    private final MemoryCluster cluster = new MemoryCluster();
    private final MemoryRegistry one = new MemoryRegistry(cluster);
    private final MemoryRegistry other = new MemoryRegistry(cluster);

    @AfterEach
    void close() {
        assertThat(one.failure()).isNull();
        assertThat(other.failure()).isNull();
        one.close();
        other.close();
        cluster.close();
    }

    private static RegisteredSchema register(MemoryRegistry at, String subject, String text) {
        return at.registry()
                .change(
                        new SchemaRegistration(
                                at.parsing(),
                                Subject.parse(subject),
                                SchemaRequest.of(SchemaType.AVRO, text),
                                false));
    }

    @Test
    void aSchemaRegisteredAtOneGatewayIsVisibleAtAnother() {
        RegisteredSchema schema = register(one, "orders-value", "\"int\"");

        assertThat(other.registry().current().latest("orders-value")).isEqualTo(schema);
    }

    @Test
    void manyClientsOfTwoGatewaysGetOneIdForEachSchema() throws Exception {
        int clients = 50;
        int schemas = 10;
        List<Callable<RegisteredSchema>> calls =
                IntStream.range(0, clients * schemas)
                        .mapToObj(i ->
                                (Callable<RegisteredSchema>)
                                        () ->
                                                register(
                                                        i % 2 == 0 ? one : other,
                                                        "subject-" + i % 7,
                                                        enumeration(i % schemas)))
                        .toList();

        Map<String, Integer> ids = new HashMap<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<RegisteredSchema> call : threads.invokeAll(calls)) {
                RegisteredSchema schema = call.get();
                Integer known = ids.putIfAbsent(schema.text(), schema.id());
                assertThat(known == null || known == schema.id()).isTrue();
            }
        }

        assertThat(ids).hasSize(schemas);
        assertThat(ids.values()).doesNotHaveDuplicates();
        assertThat(one.registry().current().subjects())
                .isEqualTo(other.registry().current().subjects());
    }

    @Test
    void eachSchemaGetsOneIdEvenIfResponsesAreLost() throws Exception {
        int changes = 300;
        var random = new Random(7);
        Map<Integer, String> texts = new HashMap<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<RegisteredSchema>> calls = new ArrayList<>();
            for (int i = 0; i < changes; i++) {
                int number = random.nextInt(40);
                MemoryRegistry at = random.nextBoolean() ? one : other;
                if (random.nextInt(5) == 0) {
                    cluster.loseNextResponses(1 + random.nextInt(2));
                }
                calls.add(threads.submit(() -> register(at, "s", enumeration(number))));
            }
            for (Future<RegisteredSchema> call : calls) {
                RegisteredSchema schema = call.get();
                assertThat(texts.merge(schema.version(), schema.text(), (known, _) -> known))
                        .isEqualTo(schema.text());
            }
        }

        List<RegisteredSchema> all = List.copyOf(one.registry().current().versions("s").values());
        assertThat(all).extracting(RegisteredSchema::text).doesNotHaveDuplicates();
        assertThat(all).extracting(RegisteredSchema::id).doesNotHaveDuplicates();
        assertThat(all).hasSize(texts.size());
    }

    /** Enums with a default are compatible with each other. */
    private static String enumeration(int number) {
        return "{\"type\":\"enum\",\"name\":\"E\",\"symbols\":[\"A\",\"B"
                + number
                + "\"],\"default\":\"A\"}";
    }

    @Test
    void aLostResponseCreatesNoSecondVersion() {
        register(one, "orders-value", "\"int\"");
        cluster.loseNextResponses(1);

        RegisteredSchema schema = register(one, "orders-value", "\"long\"");

        assertThat(schema.version()).isEqualTo(2);
        assertThat(other.registry().current().versions("orders-value")).hasSize(2);
    }

    @Test
    void aDeletionWhoseResponseIsLostIsNotRejectedAsRepeated() {
        register(one, "orders-value", "\"int\"");
        cluster.loseNextResponses(1);

        assertThat(one.registry().change(Deletions.subject("orders-value", false)))
                .containsExactly(1);
    }

    @Test
    void aRejectedChangeDoesNotCreateTheTopic() {
        assertThatThrownBy(() -> one.registry().change(Deletions.subject("nothing", false)))
                .isInstanceOf(RegistryException.class)
                .hasMessage("Subject 'nothing' not found.");

        assertThat(cluster.image().topic("_schemas")).isNull();
    }

    @Test
    void aNewRegistryLoadsTheExistingSchemas() {
        register(one, "orders-value", "\"int\"");
        register(one, "orders-key", "\"string\"");

        try (var later = new MemoryRegistry(cluster)) {
            assertThat(later.registry().known().subjects())
                    .containsExactly("orders-key", "orders-value");
        }
    }

    @Test
    void aPermanentlyDeletedIdIsNeverReusedForAnotherSchema() {
        register(one, "kept", "\"int\"");
        register(one, "gone", "\"long\"");
        one.registry().change(Deletions.subject("gone", false));
        one.registry().change(Deletions.subject("gone", true));
        cluster.compact(new TopicPartition("_schemas", 0));

        try (var later = new MemoryRegistry(cluster)) {
            assertThat(register(later, "new", "\"string\"").id()).isEqualTo(3);
            assertThat(register(later, "kept", "\"int\"").id()).isEqualTo(1);
        }
    }

    @Test
    void deletingTheTopicDeletesTheSchemas() {
        register(one, "orders-value", "\"int\"");

        cluster.deleteTopic("_schemas").join();

        assertThat(one.registry().current().subjects()).isEmpty();
        assertThat(register(one, "orders-value", "\"long\"").version()).isEqualTo(1);
    }

    @Test
    void aFailedReadOfTheLogIsRetried() {
        cluster.rejectNextFetches(ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.NETWORK_EXCEPTION);
        register(one, "orders-value", "\"int\"");

        assertThat(other.registry().current().hasSubject("orders-value")).isTrue();
    }

    @Test
    void anAliasGivesATopicTheSchemasOfAnotherSubject() {
        RegisteredSchema shared = register(one, "shared", "\"int\"");
        one.registry()
                .change(
                        SettingChanges.config(
                                "orders-value", new SubjectConfig(null, null, "shared", Map.of())));
        var schemas = new RegistrySchemas(one.registry(), one.parsing());

        assertThat(schemas.latest("orders-value"))
                .isEqualTo(CallResult.of(Optional.of(schemas.byId(shared.id()))));
        assertThat(schemas.register("orders-value", SchemaType.AVRO, "\"int\""))
                .isInstanceOf(CallResult.Success.class);
        assertThat(schemas.register("orders-value", SchemaType.AVRO, "\"long\""))
                .isInstanceOf(CallResult.Failure.class);
    }

    @Test
    void storedReferencesToTheLatestVersionArePinnedAtTheNextMetadataChange() {
        register(one, "money", "{\"type\":\"fixed\",\"name\":\"Money\",\"size\":1}");
        for (String subject : List.of("a", "b")) {
            var stored =
                    new RegisteredSchema(
                            subject,
                            1,
                            subject.charAt(0),
                            SchemaType.AVRO,
                            "\"Money\"",
                            List.of(new SchemaReference("Money", "money", -1)),
                            null,
                            null,
                            false,
                            0);
            one.registry()
                    .change((_, _) ->
                            new RegistryChange.Decision<>(
                                    List.of(new SchemaWritten(stored)), true));
        }
        assertThat(other.registry().current().withPinsToRecord()).hasSize(2);

        cluster.addTopic("unrelated", 1);

        await().until(() -> other.registry().current().withPinsToRecord().isEmpty());
        assertThat(other.registry().current().latest("b").references())
                .containsExactly(
                        new SchemaReference("Money", "money", 1, SchemaReference.Pin.RECORDED));
    }

    @Test
    void recordsOfAnAliasAreReadWithTheIdsOfItsContext() {
        register(one, ":.dev:orders-value", "\"long\"");
        register(one, "other", "\"string\"");
        RegisteredSchema target = register(one, ":.prod:orders-value", "\"int\"");
        var alias = new SubjectConfig(null, null, target.subject(), Map.of());
        one.registry().change(SettingChanges.config("orders-value", alias));

        assertThat(
                        new RegistrySchemas(one.registry(), one.parsing())
                                .inTopic("orders", false, target.id())
                                .schema()
                                .schema()
                                .text())
                .isEqualTo("\"int\"");
        assertThatThrownBy(() -> one.registry().change(SettingChanges.config("other", alias)))
                .hasMessageContaining("another context");

        one.registry().change(SettingChanges.withoutConfig("orders-value"));
        assertThat(
                        new RegistrySchemas(one.registry(), one.parsing())
                                .inTopic("orders", false, target.id()))
                .isNull();
    }

    @Test
    void anAvroSchemaWithItsReferencesInlinedIsTheSameVersion() {
        String money = "{\"type\":\"fixed\",\"name\":\"Money\",\"size\":1}";
        String list = "{\"type\":\"array\",\"items\":%s}";
        register(one, "money", money);
        var request =
                new SchemaRequest(
                        list.formatted("\"Money\""),
                        SchemaType.AVRO,
                        List.of(new SchemaReference("Money", "money", 1)),
                        null,
                        null,
                        null,
                        null);
        Subject subject = Subject.parse("sums");
        RegisteredSchema stored =
                one.registry()
                        .change(new SchemaRegistration(one.parsing(), subject, request, false));

        assertThat(register(one, "sums", list.formatted(money))).isEqualTo(stored);
        assertThat(
                        new SchemaLookup(one.parsing())
                                .find(
                                        one.registry().current(),
                                        subject,
                                        SchemaRequest.of(SchemaType.AVRO, list.formatted(money)),
                                        false,
                                        false))
                .isEqualTo(stored);
    }
}
