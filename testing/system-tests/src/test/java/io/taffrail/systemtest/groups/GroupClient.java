package io.taffrail.systemtest.groups;

import io.taffrail.systemtest.CurrentPython;
import io.taffrail.systemtest.Installed;
import java.nio.file.Path;
import java.util.List;

/**
 * A client library that the tests run unmodified in consumer groups, each as a small separate
 * program. A program is started with the bootstrap servers and reads commands, one per line:
 *
 * <ul>
 *   <li>{@code produce TOPIC FIRST COUNT} appends the numbers from FIRST on, each keyed by its
 *       value modulo twelve, and prints {@code produced COUNT} when all are acknowledged;
 *   <li>{@code consume TOPIC GROUP} joins the group, reads from the start if nothing is committed,
 *       and prints {@code assigned PARTITION…} whenever that changes, and {@code record PARTITION
 *       OFFSET KEY VALUE}. On SIGTERM it commits, leaves and exits.
 * </ul>
 *
 * <p>Debian's Python and Go libraries support only classic groups. Its kafka-go always sends
 * Produce 2 and Fetch 2, which Kafka removed in 4.0 (KIP-896).
 */
enum GroupClient {
    JAVA_CLASSIC(java(JavaGroupProgram.class), "classic"),
    JAVA_CONSUMER(java(JavaGroupProgram.class), "consumer"),
    SPRING_CLASSIC(java(SpringGroupProgram.class), "classic"),
    SPRING_CONSUMER(java(SpringGroupProgram.class), "consumer"),
    KCAT(List.of("bash", "kcat/kcat.sh")),
    CONFLUENT_PYTHON(List.of(Installed.PYTHON, "python/confluent.py")),
    CURRENT_CONFLUENT_CLASSIC(List.of(CurrentPython.NAME, "python/confluent.py")),
    CURRENT_CONFLUENT_CONSUMER(List.of(CurrentPython.NAME, "python/confluent.py"), "consumer"),
    KAFKA_PYTHON(List.of(Installed.PYTHON, "python/kafka_python.py")),
    KAFKAJS(List.of("node", "node/kafkajs.js")),
    KAFKA_GO(List.of(GroupPrograms.KAFKA_GO.toString())),
    PLATFORMATIC_CLASSIC(List.of("node", "node/platformatic.js"), "classic"),
    PLATFORMATIC_CONSUMER(List.of("node", "node/platformatic.js"), "consumer");

    /** The directory of the programs, and of the packages that `./test` installs for them. */
    static final Path PROGRAMS = Path.of("target", "test-classes", "clients");

    private final List<String> program;
    private final List<String> arguments;

    GroupClient(List<String> program, String... arguments) {
        this.program = program;
        this.arguments = List.of(arguments);
    }

    /** Starts the program in a separate process, where it waits for a command. */
    GroupProgram start(String bootstrapServers) {
        List<String> command = CurrentPython.resolve(program);
        command.add(bootstrapServers);
        command.addAll(arguments);
        return GroupProgram.start(this + "", PROGRAMS, command);
    }

    private static List<String> java(Class<?> main) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx96m",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
    }
}
