package io.taffrail.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.command.CommandConfig;
import io.taffrail.cli.command.Profiles;
import io.taffrail.cli.command.TargetCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ProfilesTest {
    private static final String PASSWORD = "s3cret \"é\\;";

    @TempDir private Path home;
    private final Map<String, String> environment = new HashMap<>();
    private Profiles profiles;

    @BeforeEach
    void createProfiles() {
        forgetConfiguration();
        environment.put("HOME", home.toString());
        profiles = new Profiles(home.resolve(".config/taffrail/profiles"));
        run("create prod -b prod:1 --user ann --tls");
        run("create test -b test:1");
        run("use prod");
    }

    @AfterEach
    void forgetConfiguration() {
        CommandConfig.read(Optional.empty());
    }

    @Test
    void aPasswordIsStoredForItsOwnerOnlyAndIsNeverPrinted() throws IOException {
        assertThat(
                        PosixFilePermissions.toString(
                                Files.getPosixFilePermissions(profiles.file("prod"))))
                .isEqualTo("rw-------");
        for (String command : new String[] {"list", "show", "show prod --format json"}) {
            assertThat(run(command)).contains("prod:1", "ann").doesNotContain("s3cret");
        }
        assertThat(brokers(null, null)).isEqualTo("prod:1");
        assertThat(CommandConfig.current().isEncrypted()).isTrue();
        assertThat(CommandConfig.current().authorization())
                .contains(
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString(("ann:" + PASSWORD).getBytes(UTF_8)));
    }

    @Test
    void anotherClusterOverridesTheSelectedProfileAndDoesNotGetItsCredentials() throws IOException {
        assertThat(brokers(null, "option:1")).isEqualTo("option:1");
        assertThat(CommandConfig.current().user()).isEmpty();

        environment.put("TAFFRAIL_PROFILE", "test");
        assertThat(brokers(null, null)).isEqualTo("test:1");
        environment.put("TAFFRAIL_PROFILE", "");
        assertThat(brokers(null, null)).isEqualTo("localhost:9092");
        environment.remove("TAFFRAIL_PROFILE");

        environment.put(
                "TAFFRAIL_CONFIG",
                Files.writeString(home.resolve("c"), "bootstrap.servers=file:1").toString());
        assertThat(brokers(null, null)).isEqualTo("file:1");
        environment.remove("TAFFRAIL_CONFIG");
        environment.put("TAFFRAIL_BROKERS", "variable:1");
        assertThat(brokers(null, null)).isEqualTo("variable:1");
        assertThat(CommandConfig.current().user()).isEmpty();
    }

    @Test
    void theProfileOptionOverridesVariablesButNotOtherOptions() {
        environment.put("TAFFRAIL_BROKERS", "variable:1");

        assertThat(brokers("prod", null)).isEqualTo("prod:1");
        assertThat(brokers("prod", "option:1")).isEqualTo("option:1");
        assertThat(CommandConfig.current().user()).contains("ann");
    }

    @Test
    void aProfileCopiesAClientConfiguration() throws IOException {
        Path file =
                Files.writeString(
                        home.resolve("c"),
                        "bootstrap.servers=file:1\nsecurity.protocol=SSL\nssl.keystore.location=client.p12\nssl.keystore.password=s3cret");
        CommandConfig.read(Optional.of(file));
        run("create copy");
        Files.delete(file);

        assertThat(run("show copy"))
                .contains(
                        "security.protocol: SSL",
                        "password: (hidden)",
                        Path.of("client.p12").toAbsolutePath().toString());
        assertThat(brokers("copy", null)).isEqualTo("file:1");
    }

    @Test
    void mistakesAreRejectedAndADeletedProfileIsNoLongerSelected() {
        assertThat(run("create prod -b other:1")).contains("already exists");
        assertThat(run("create ../up -b other:1")).contains("Invalid profile name");
        assertThat(run("create empty")).contains("requires an address");
        assertThat(run("create url --http http://ann:s3cret@h"))
                .contains("without credentials")
                .doesNotContain("s3cret");
        assertThat(run("use none")).contains("does not exist");

        run("delete prod --yes");
        assertThat(profiles.current()).isEmpty();
        assertThatThrownBy(() -> brokers("prod", null)).hasMessageContaining("does not exist");
    }

    private String brokers(String profile, String option) {
        CommandConfig.read(
                Optional.empty(), Optional.ofNullable(profile), option != null, environment::get);
        return CommandLine.populateCommand(
                        new TargetCluster(),
                        option == null ? new String[0] : new String[] {"-b", option})
                .brokers();
    }

    private String run(String line) {
        var printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        InputStream in = System.in;
        try {
            System.setOut(new PrintStream(printed, true, UTF_8));
            System.setIn(new ByteArrayInputStream((PASSWORD + "\n").getBytes(UTF_8)));
            new CommandLine(new ProfileCommand(profiles))
                    .setExecutionExceptionHandler((failure, _, _) -> {
                        System.out.println(failure.getMessage());
                        return 1;
                    })
                    .execute(line.split(" "));
        } finally {
            System.setOut(out);
            System.setIn(in);
        }
        return printed.toString(UTF_8);
    }
}
