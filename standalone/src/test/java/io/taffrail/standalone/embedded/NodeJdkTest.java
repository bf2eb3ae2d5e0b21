package io.taffrail.standalone.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeJdkTest {

    @TempDir Path jdks;

    @Test
    void theNodeRunsOnTheJdkOfTheTests() throws IOException {
        Path own = jdk("25.0.1");

        assertThat(NodeJdk.home(null, own)).isEqualTo(own);
        assertThat(NodeJdk.home(null, Path.of(System.getProperty("java.home")))).isDirectory();
    }

    @Test
    void anOlderJdkIsRejectedWithTheRemedy() throws IOException {
        Path older = jdk("21.0.9");

        assertThatThrownBy(() -> NodeJdk.home(null, older))
                .hasMessageContaining("requires JDK 25 or later, but the tests run on Java 21")
                .hasMessageContaining("set TAFFRAIL_JAVA_HOME to the home directory of one");
    }

    @Test
    void testsOnAnOlderJdkCanSpecifyAnother() throws IOException {
        Path newer = jdk("26");

        assertThat(NodeJdk.home(newer.toString(), jdk("17.0.15"))).isEqualTo(newer);
        assertThatThrownBy(() -> NodeJdk.home("/no/jdk", newer))
                .hasMessage(
                        "TAFFRAIL_JAVA_HOME=/no/jdk is not a JDK 25 or later: set it to the home directory of one");
    }

    private Path jdk(String version) throws IOException {
        Path home = Files.createDirectory(jdks.resolve(version));
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        return home;
    }
}
