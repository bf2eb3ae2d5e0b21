package io.taffrail.gateway.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas.KnownSchema;
import io.taffrail.schema.Mode;
import io.taffrail.schema.RegisteredSchema;
import io.taffrail.schema.SchemaReference;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.Subject;
import io.taffrail.schema.format.RecordCodec.Unions;
import io.taffrail.schema.rules.Deletions;
import io.taffrail.schema.rules.RegistryException;
import io.taffrail.schema.rules.SchemaRegistration;
import io.taffrail.schema.rules.SchemaRequest;
import io.taffrail.schema.rules.Scope;
import io.taffrail.schema.rules.SettingChanges;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Random changes through two gateways. Each record decodes to the value that was written, unless
 * its own schema was permanently deleted. Repeat a run with {@code -Dseed=}.
 */
class SchemaIdModelTest {

    private static final TopicPartition LOG = new TopicPartition("_schemas", 0);
    private static final JsonMapper JSON = new JsonMapper();

    /** Each may refer to the one before it. */
    private static final List<String> TYPES = List.of("Money", "Line", "Order");

    private record Written(int id, byte[] bytes, JsonNode value) {}

    private record Version(String subject, int version) {}

    /** A gateway, whose caches last until it restarts. */
    private record Gateway(MemoryRegistry memory, RegistrySchemas schemas) {

        static Gateway start(MemoryCluster cluster) {
            var memory = new MemoryRegistry(cluster);
            return new Gateway(memory, new RegistrySchemas(memory.registry(), memory.parsing()));
        }
    }

    private final MemoryCluster cluster = new MemoryCluster();
    private final Gateway[] gateways = {Gateway.start(cluster), Gateway.start(cluster)};
    private final List<Written> records = new ArrayList<>();

    /** The id of each version that was registered and not permanently deleted. */
    private final Map<Version, Integer> ids = new HashMap<>();

    private Random random = new Random(0);

    static LongStream seeds() {
        Long seed = Long.getLong("seed");
        return seed == null ? LongStream.range(0, Long.getLong("seeds", 8)) : LongStream.of(seed);
    }

    @AfterEach
    void close() {
        for (Gateway gateway : gateways) {
            assertThat(gateway.memory().failure()).isNull();
            gateway.memory().close();
        }
        cluster.close();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Tag("slow")
    void recordsKeepTheirValues(long seed) throws Exception {
        random = new Random(seed);
        int checked = 0;
        for (int step = 0; step < 200; step++) {
            try {
                step();
            } catch (RegistryException e) {
                assertThat(e.code()).as(e.getMessage()).isLessThan(500_00);
            }
            records.removeIf(record -> !ids.containsValue(record.id()));
            for (Gateway gateway : gateways) {
                gateway.schemas().catchUp();
                for (Written record : records) {
                    KnownSchema schema = gateway.schemas().byId(record.id());
                    assertThat(schema).as("id %d at step %d", record.id(), step).isNotNull();
                    byte[] json =
                            schema.schema()
                                    .codec()
                                    .decode(record.bytes(), 0, record.bytes().length, Unions.PLAIN);
                    assertThat(JSON.readTree(json))
                            .as("id %d at step %d", record.id(), step)
                            .isEqualTo(record.value());
                    checked++;
                }
            }
        }
        assertThat(checked).isGreaterThan(200);
    }

    private void step() throws Exception {
        int index = random.nextInt(gateways.length);
        Gateway gateway = gateways[index];
        Registry registry = gateway.memory().registry();
        int type = random.nextInt(TYPES.size());
        String subject = subject(type);
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4, 5, 6 -> register(gateway, type, subject);
            case 7, 8, 9 -> write(gateway, subject);
            case 10, 11, 12 -> {
                boolean isPermanent = random.nextBoolean();
                int version =
                        registry.change(
                                Deletions.version(subject, 1 + random.nextInt(3), isPermanent));
                forget(isPermanent, subject, List.of(version));
            }
            case 13, 14, 15 -> {
                boolean isPermanent = random.nextBoolean();
                forget(
                        isPermanent,
                        subject,
                        registry.change(Deletions.subject(subject, isPermanent)));
            }
            case 16, 17 ->
                    registry.change(
                            SettingChanges.mode(
                                    random.nextInt(4) == 0 ? null : subject,
                                    List.of(
                                                    Mode.IMPORT,
                                                    Mode.IMPORT,
                                                    Mode.READWRITE,
                                                    Mode.READWRITE,
                                                    Mode.READONLY)
                                            .get(random.nextInt(5)),
                                    random.nextBoolean()));
            case 18 -> {
                gateway.memory().close();
                gateways[index] = Gateway.start(cluster);
            }
            default -> {
                if (!ids.isEmpty()) {
                    cluster.compact(LOG);
                }
            }
        }
    }

    private String subject(int type) {
        return TYPES.get(type) + random.nextInt(2);
    }

    private void forget(boolean isPermanent, String subject, List<Integer> versions) {
        if (isPermanent) {
            versions.forEach(version -> ids.remove(new Version(subject, version)));
        }
    }

    /** All field orders are compatible, and each encodes a value differently. */
    private void register(Gateway gateway, int type, String subject) throws Exception {
        List<String> fields =
                new ArrayList<>(
                        List.of(
                                "{'name':'a','type':'int'}",
                                "{'name':'b','type':'int'}",
                                "{'name':'c','type':'int'}"));
        Collections.shuffle(fields, random);
        List<SchemaReference> references = List.of();
        if (type > 0) {
            fields.add("{'name':'part','type':'%s'}".formatted(TYPES.get(type - 1)));
            references =
                    List.of(
                            new SchemaReference(
                                    TYPES.get(type - 1),
                                    subject(type - 1),
                                    random.nextBoolean() ? -1 : 1 + random.nextInt(2)));
        }
        String text =
                "{'type':'record','name':'%s','fields':%s}"
                        .formatted(TYPES.get(type), fields)
                        .replace('\'', '"');
        Registry registry = gateway.memory().registry();
        boolean isImport = Scope.mode(registry.current(), subject) == Mode.IMPORT;
        var request =
                new SchemaRequest(
                        text,
                        SchemaType.AVRO,
                        references,
                        null,
                        null,
                        isImport ? 1 + random.nextInt(12) : null,
                        isImport ? 1 + random.nextInt(4) : null);
        RegisteredSchema schema =
                registry.change(
                        new SchemaRegistration(
                                gateway.memory().parsing(),
                                Subject.parse(subject),
                                request,
                                false));
        // A new version with the same id replaces a soft-deleted one.
        ids.entrySet()
                .removeIf(each ->
                        each.getValue() == schema.id()
                                && each.getKey().subject().equals(subject)
                                && !registry.image()
                                        .versions(subject)
                                        .containsKey(each.getKey().version()));
        ids.putIfAbsent(new Version(subject, schema.version()), schema.id());
        write(gateways[random.nextInt(gateways.length)], subject);
    }

    private void write(Gateway gateway, String subject) throws Exception {
        gateway.schemas().catchUp();
        KnownSchema schema =
                gateway.schemas().latest(subject).fold(found -> found.orElse(null), _ -> null);
        if (schema == null) {
            return;
        }
        ObjectNode value = JSON.createObjectNode();
        ObjectNode part = value;
        for (int type = TYPES.indexOf(subject.substring(0, subject.length() - 1));
                type >= 0;
                type--) {
            part.put("a", random.nextInt()).put("b", random.nextInt()).put("c", random.nextInt());
            part = type > 0 ? part.putObject("part") : part;
        }
        byte[] json = JSON.writeValueAsBytes(value);
        records.add(
                new Written(
                        schema.id(),
                        schema.schema().codec().encode(json, 0, json.length, 0),
                        value));
    }
}
