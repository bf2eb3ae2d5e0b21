package io.taffrail.service.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;

class StartSettingsTest {

    /** The config/server.properties of Kafka 4.3, without its comments. */
    private static final String OF_KAFKA =
            """
            process.roles=broker,controller
            node.id=1
            controller.quorum.bootstrap.servers=localhost:9093
            listeners=PLAINTEXT://:9092,CONTROLLER://:9093
            inter.broker.listener.name=PLAINTEXT
            advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL
            num.network.threads=3
            num.io.threads=8
            socket.send.buffer.bytes=102400
            socket.receive.buffer.bytes=102400
            socket.request.max.bytes=104857600
            log.dirs=/tmp/kraft-combined-logs
            num.partitions=1
            num.recovery.threads.per.data.dir=1
            offsets.topic.replication.factor=1
            share.coordinator.state.topic.replication.factor=1
            share.coordinator.state.topic.min.isr=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            log.retention.hours=168
            log.segment.bytes=1073741824
            log.retention.check.interval.ms=300000
            """;

    @TempDir Path directory;
    private Path file;

    @BeforeEach
    void name() {
        file = directory.resolve("server.properties");
    }

    @Test
    void aKafkaFileSetsTheAddressesAndRolesOfANode() throws IOException {
        StartSettings settings = read(Service.ALL, OF_KAFKA);

        assertThat(all(settings))
                .containsEntry("taffrail.broker.node-id", "1")
                .containsEntry("taffrail.broker.host", "0.0.0.0")
                .containsEntry("taffrail.broker.port", "9092")
                .containsEntry("taffrail.broker.advertised-host", "localhost")
                .containsEntry("taffrail.broker.further-listeners", "")
                .containsEntry("taffrail.data[0]", "/tmp/kraft-combined-logs")
                .containsEntry(
                        "taffrail.controller.data-dir", "/tmp/kraft-combined-logs/controller")
                .containsEntry("taffrail.broker.kafka[log.retention.hours]", "168")
                .containsEntry("taffrail.controller.broker-defaults[num.partitions]", "1")
                .containsEntry(
                        "taffrail.controller.broker-defaults[transaction.state.log.min.isr]", "1")
                .doesNotContainKeys("server.address", "taffrail.controller.kafka-port");
        assertThat(settings.warnings())
                .containsExactly(
                        file
                                + ", line 19: share.coordinator.state.topic.min.isr has no effect: brokers manage the state of"
                                + " share groups, and every member reads all partitions");
        assertThat(settings.remarks())
                .singleElement()
                .asString()
                .contains(
                        "lines 9, 10, 11, 12", "num.network.threads", "docs/reference/settings.md");
    }

    @Test
    void aSingleServiceReadsItsOwnSettingsFromTheSameFile() throws IOException {
        assertThat(all(read(Service.BROKER, OF_KAFKA)))
                .containsEntry("taffrail.broker.controllers", "localhost:9093")
                .containsEntry(
                        "taffrail.broker.log-directories[0]", "/tmp/kraft-combined-logs/broker")
                .containsEntry("taffrail.broker.kafka[num.partitions]", "1");
        assertThat(all(read(Service.CONTROLLER, OF_KAFKA)))
                .containsEntry("taffrail.controller.kafka-port", "9093")
                .containsEntry("taffrail.controller.node-id", "1");
        assertThat(all(read(Service.GATEWAY, OF_KAFKA)))
                .containsEntry("taffrail.gateway.controllers", "localhost:9093")
                .containsEntry("taffrail.gateway.broker-properties[num.partitions]", "1")
                .doesNotContainKey("taffrail.gateway.node-id");
    }

    @Test
    void namesOfTaffrailAndSpringArePassedOn() throws IOException {
        StartSettings settings =
                read(Service.BROKER, "taffrail.broker.port=1\nlogging.level.root=info\n");
        assertThat(all(settings))
                .containsEntry("taffrail.broker.port", "1")
                .containsEntry("logging.level.root", "info");
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void additionalListenersAndLogDirectoriesAreApplied() throws IOException {
        assertThat(
                        all(
                                read(
                                        Service.ALL,
                                        """
                                        listeners=IN://10.0.0.1:9092,OUT://[::]:19092
                                        advertised.listeners=IN://b1:9092,OUT://kafka.example.org:443
                                        log.dirs=/a, /b
                                        metadata.log.dir=/m
                                        """)))
                .containsEntry("taffrail.broker.host", "10.0.0.1")
                .containsEntry("taffrail.broker.further-listeners", "OUT://[::]:19092")
                .containsEntry("taffrail.broker.further-advertised", "OUT://kafka.example.org:443")
                .containsEntry("taffrail.broker.log-directories[1]", "/b/broker")
                .containsEntry("taffrail.controller.data-dir", "/m/controller");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "log.retention.hours=soon|log.retention.hours soon is not an integer",
                "log.segment.bytes=512|log.segment.bytes 512 is below the minimum of 1048576",
                "node.id=1001|node.id 1001 is not a valid broker id: use 0 to 999",
                "sasl.enabled.mechanisms=GSSAPI|sasl.enabled.mechanisms GSSAPI is not one of PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER",
                "listeners=9092|listeners contains the invalid listener '9092': use NAME://host:port, for"
                        + " example PLAINTEXT://localhost:9092"
            })
    void anInvalidValuePreventsTheStartAndNamesItsLine(String line, String message)
            throws IOException {
        assertThatThrownBy(() -> read(Service.ALL, "# mine\n" + line))
                .hasMessage(file + ", line 2: " + message);
    }

    @Test
    void tlsSettingsReachEveryServiceWithTheNameOfItsListener() throws IOException {
        String lines =
                """
                listeners=INSIDE://:9092,CLIENTS://:9093,CONTROLLER://:9094
                listener.security.protocol.map=CONTROLLER:SSL,INSIDE:SSL,CLIENTS:SASL_SSL
                listener.name.clients.plain.sasl.jaas.config=x
                """;
        for (String map :
                List.of(
                        "taffrail.broker.kafka",
                        "taffrail.controller.broker-defaults",
                        "taffrail.gateway.broker-properties")) {
            assertThat(all(read(Service.ALL, lines)))
                    .containsEntry(map + "[inter.broker.listener.name]", "INSIDE")
                    .containsEntry(
                            map + "[listener.security.protocol.map]",
                            "CONTROLLER:SSL,INSIDE:SSL,CLIENTS:SASL_SSL")
                    .containsEntry(map + "[listener.name.clients.plain.sasl.jaas.config]", "x");
        }
        assertThat(read(Service.ALL, lines).warnings()).isEmpty();
    }

    @Test
    void theInterNodeListenerCanBeSelectedByItsProtocol() throws IOException {
        assertThat(
                        all(
                                read(
                                        Service.BROKER,
                                        """
                                        listeners=PLAINTEXT://:9092,SSL://:9093
                                        security.inter.broker.protocol=SSL
                                        """)))
                .containsEntry("taffrail.broker.port", "9093")
                .containsEntry("taffrail.broker.kafka[inter.broker.listener.name]", "SSL");
    }

    @Test
    void aSecretIsNotRepeatedWhenALineReplacesAnother() throws IOException {
        assertThat(
                        read(Service.ALL, "ssl.key.password=first\nssl.key.password=second\n")
                                .warnings())
                .containsExactly(
                        file + ", line 2: ssl.key.password overrides line 1: remove one of them");
    }

    @Test
    void aSecretOnTheCommandLineCausesAWarning() throws IOException {
        StartSettings settings =
                StartSettings.read(
                        Service.BROKER,
                        List.of(new GivenSetting("ssl.key.password", "first", "--set")),
                        Map.of(),
                        null);

        assertThat(settings.warnings())
                .containsExactly(
                        "--set: ssl.key.password is visible to every user of this machine in the process list: move"
                                + " it to the --config file");
    }

    @Test
    void anIgnoredSettingIsReportedWithItsLineAndTheClosestName() throws IOException {
        assertThat(
                        read(
                                        Service.ALL,
                                        """
                                        num.partitons=3
                                        principal.builder.class=com.example.Names
                                        log.retention.hours=24
                                        log.retention.hours=168
                                        """)
                                .warnings())
                .containsExactly(
                        file
                                + ", line 4: log.retention.hours 168 overrides 24 on line 3: remove one of them",
                        file
                                + ", line 1: num.partitons is not a known Taffrail or Kafka setting and has no effect: did you"
                                + " mean num.partitions?",
                        file
                                + ", line 2: principal.builder.class has no effect: custom classes are not loaded:"
                                + " ssl.principal.mapping.rules and sasl.oauthbearer.sub.claim.name determine the principal");
    }

    @Test
    void optionsOverrideVariablesWhichOverrideTheFileInAnyUnit() throws IOException {
        Files.writeString(file, "log.retention.ms=1\nlog.roll.ms=7\nnum.partitions=7\n");
        StartSettings settings =
                StartSettings.read(
                        Service.BROKER,
                        List.of(new GivenSetting("log.retention.hours", "3", "--set")),
                        Map.of("KAFKA_LOG_ROLL_HOURS", "2", "KAFKA_LOG_RETENTION_MINUTES", "2"),
                        file);

        assertThat(settings.asArguments())
                .containsExactly("--taffrail.broker.kafka[log.retention.hours]=3");
        assertThat(all(settings))
                .containsEntry("taffrail.broker.kafka[log.roll.hours]", "2")
                .containsEntry("taffrail.broker.kafka[num.partitions]", "7")
                .doesNotContainKeys(
                        "taffrail.broker.kafka[log.roll.ms]",
                        "taffrail.broker.kafka[log.retention.ms]",
                        "taffrail.broker.kafka[log.retention.minutes]");
    }

    /**
     * The variables that Testcontainers' KafkaContainer sets, in an image that sets the data
     * directory.
     */
    @Test
    void theVariablesOfAProgramThatStartsKafkasImageAreUnderstood() {
        StartSettings settings =
                StartSettings.read(
                        Service.ALL,
                        List.of(),
                        Map.of(
                                "KAFKA_LISTENERS",
                                "PLAINTEXT://0.0.0.0:9092,BROKER://0.0.0.0:9093,CONTROLLER://0.0.0.0:9094",
                                "KAFKA_INTER_BROKER_LISTENER_NAME",
                                "BROKER",
                                "KAFKA_CONTROLLER_LISTENER_NAMES",
                                "CONTROLLER",
                                "KAFKA_ADVERTISED_LISTENERS",
                                "PLAINTEXT://localhost:32768,BROKER://f00:9093",
                                "KAFKA_NODE_ID",
                                "1001",
                                "KAFKA_LOG_DIRS",
                                "/tmp/kafka",
                                "KAFKA_SOME___ODD__NAME",
                                "x",
                                "TAFFRAIL_DATA",
                                "/var/lib/taffrail"),
                        null);
        assertThat(all(settings))
                .containsEntry("taffrail.broker.port", "9093")
                .containsEntry("taffrail.broker.advertised-host", "f00")
                .containsEntry("taffrail.broker.further-listeners", "PLAINTEXT://0.0.0.0:9092")
                .containsEntry("taffrail.broker.further-advertised", "PLAINTEXT://localhost:32768")
                .containsEntry("taffrail.controller.data-dir", "/var/lib/taffrail/controller")
                .doesNotContainKey("taffrail.broker.node-id");
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void variablesOfOtherProgramsAreLeftAlone() {
        StartSettings settings =
                StartSettings.read(
                        Service.ALL,
                        List.of(),
                        Map.of(
                                "KAFKA_HOME", "/opt/kafka",
                                "KAFKA_PORT", "tcp://10.0.0.1:9092",
                                "KAFKA_HEAP_OPTS", "-Xmx1g",
                                "KAFKA_NUM_PARTITONS", "6",
                                "TAFFRAIL_DATA", "/d"),
                        null);
        assertThat(all(settings)).containsEntry("taffrail.controller.data-dir", "/d/controller");
        assertThat(settings.warnings())
                .singleElement()
                .asString()
                .startsWith("KAFKA_NUM_PARTITONS: num.partitons is not a known")
                .endsWith("did you mean num.partitions?");
    }

    private StartSettings read(Service service, String text) throws IOException {
        return StartSettings.read(service, List.of(), Map.of(), Files.writeString(file, text));
    }

    /** The settings from variables and from the file, as text. */
    private static Map<String, String> all(StartSettings settings) {
        var properties = new LinkedHashMap<String, String>();
        for (OriginTrackedMapPropertySource source : settings.sources()) {
            for (String name : source.getPropertyNames()) {
                properties.putIfAbsent(name, String.valueOf(source.getProperty(name)));
            }
        }
        return properties;
    }

    @Test
    void theFileOverridesMechanismsAndSuperUsersAndOtherConflictsAreReported() throws IOException {
        Files.writeString(
                directory.resolve("security.properties"),
                """
                sasl.enabled.mechanisms=PLAIN
                super.users=User:alice
                listener.security.protocol.map=KAFKA:SASL_SSL
                """);

        StartSettings settings =
                read(
                        Service.ALL,
                        """
                        log.dirs=%s
                        sasl.enabled.mechanisms=SCRAM-SHA-512
                        super.users=User:bob
                        listener.security.protocol.map=KAFKA:PLAINTEXT
                        """
                                .formatted(directory));

        assertThat(all(settings).values())
                .contains("SCRAM-SHA-512", "User:bob", "KAFKA:SASL_SSL")
                .doesNotContain("PLAIN", "User:alice", "KAFKA:PLAINTEXT");
        assertThat(settings.warnings())
                .singleElement()
                .asString()
                .contains("listener.security.protocol.map", "security.properties");
    }

    @Test
    void theFileCannotDisableTheSecurityOfASecuredDirectory() throws IOException {
        Path data = Files.createDirectory(directory.resolve("secured"));
        Files.writeString(
                data.resolve("security.properties"),
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n"
                        + "listener.security.protocol.map=KAFKA:SASL_SSL\n");
        Files.writeString(
                file,
                "log.dirs=%s%nlistener.security.protocol.map=KAFKA:PLAINTEXT%n".formatted(data));

        StartSettings settings = StartSettings.read(Service.ALL, List.of(), Map.of(), file);

        String map = "taffrail.broker.kafka[listener.security.protocol.map]";
        assertThat(settings.sources())
                .filteredOn(source -> source.containsProperty(map))
                .extracting(source -> String.valueOf(source.getProperty(map)))
                .first()
                .isEqualTo("KAFKA:SASL_SSL");
    }
}
