package io.taffrail.deploy.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.deploy.containers.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which Java the launcher selects, and its message if none is suitable. */
class JavaSearchTest {

    @TempDir Path directory;

    /** Searches JAVA_HOME, PATH, and then these directories instead of the system's. */
    private Shell find(String javaHome, String path, String program)
            throws IOException, InterruptedException {
        return Shell.run(
                Map.of("JAVA_HOME", javaHome, "PATH", path + ":" + FewPrograms.PATH),
                Duration.ofSeconds(20),
                "/bin/sh",
                "-c",
                ". deploy/launcher/java.sh; java_directories() { printf '%%s\\n' %s/jvm/*; }; find_java %s && echo $JAVA_HOME"
                        .formatted(directory, program));
    }

    private String java(String name, String version) throws IOException {
        return FakeJava.make(directory.resolve(name), version).home().toString();
    }

    @Test
    void javaHomePrecedesPathWhichPrecedesTheDefaultDirectories() throws Exception {
        String usual = java("jvm/a", "25.0.3");
        String onPath = java("b", "26-ea");
        String named = java("c", "25");

        assertThat(find(named, onPath + "/bin", "java").output().strip()).isEqualTo(named);
        assertThat(find("", onPath + "/bin", "java").output().strip()).isEqualTo(onPath);
        assertThat(find("", "", "java").output().strip()).isEqualTo(usual);
    }

    @Test
    void anOlderJavaIsSkipped() throws Exception {
        String old = java("old", "17.0.15");
        String usual = java("jvm/a", "25.0.3");

        assertThat(find(old, old + "/bin", "java").output().strip()).isEqualTo(usual);
    }

    @Test
    void withoutASuitableJavaTheMessageSaysWhatWasFoundAndHowToGetOne() throws Exception {
        String old = java("jvm/old", "17.0.15");

        Shell failed = find(old, "", "java");

        assertThat(failed.exitCode()).isNotZero();
        assertThat(failed.output())
                .contains("Java 25 or newer is required")
                .containsOnlyOnce("found: Java 17.0.15 in " + old)
                .contains("apt install openjdk-25-jre-headless", "adoptium.net", "JAVA_HOME");
    }

    @Test
    void aBuildNeedsACompiler() throws Exception {
        String runtime = java("jvm/a", "25.0.3");

        assertThat(find("", "", "javac").output())
                .contains("JDK 25 or newer is required")
                .contains("found: Java 25.0.3 without a compiler in " + runtime)
                .contains("openjdk-25-jdk-headless");
    }
}
