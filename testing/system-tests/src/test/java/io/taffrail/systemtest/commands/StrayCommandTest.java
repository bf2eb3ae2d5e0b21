package io.taffrail.systemtest.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SecuredNode;
import io.taffrail.systemtest.TaffrailCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code taffrail stray} on a node that checks permissions. */
@Tag("system")
class StrayCommandTest {

    @TempDir private static Path directory;

    private static Path logs;
    private static Standalone node;

    @BeforeAll
    static void start() throws Exception {
        Path data = directory.resolve("data");
        logs = data.resolve("broker");
        try (Standalone open = Standalone.start(Node.options(data))) {
            TaffrailCommand.run(
                    "topic", "create", "bills", "-p", "1", "-b", open.bootstrapServers());
            TaffrailCommand.run(
                    "produce", "bills", "a", "b", "--stored", "-b", open.bootstrapServers());
        }
        for (String copy : List.of("to-adopt", "to-remove", "to-keep")) {
            Program.run("cp", "-a", path("bills-0"), path(copy));
        }
        Files.writeString(Files.createDirectory(logs.resolve("notes")).resolve("a.txt"), "a");
        node = SecuredNode.start(data);
        for (String user : List.of(SecuredNode.ADMIN, "viewer")) {
            Files.writeString(
                    directory.resolve(user),
                    """
                    security.protocol=SASL_PLAINTEXT
                    sasl.mechanism=SCRAM-SHA-512
                    sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";
                    """
                            .formatted(user, SecuredNode.PASSWORD));
        }
        change("PUT", "users/viewer", "{\"password\":\"" + SecuredNode.PASSWORD + "\"}");
        change(
                "POST",
                "acls",
                """
                {"resource_type":"CLUSTER","resource_name":"kafka-cluster","pattern_type":"LITERAL",
                 "principal":"User:viewer","host":"*","operation":"DESCRIBE","permission":"ALLOW"}\
                """);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aCopyIsAdoptedByANewTopicButReplacesNoRecord() {
        String copy = path("to-adopt");
        assertThat(admin("stray", "adopt", "1", copy)).contains("has no topic and partition");
        assertThat(admin("stray", "adopt", "1", copy, "--topic", "bills", "-p", "0"))
                .contains("bills-0 has records");
        assertThat(
                        admin(
                                "stray",
                                "adopt",
                                "1",
                                copy,
                                "--topic",
                                "old",
                                "-p",
                                "0",
                                "--dry-run",
                                "--format",
                                "json"))
                .contains("\"end_offset\":null,\"topic_created\":true,\"dry_run\":true");

        assertThat(admin("stray", "adopt", "1", copy, "--topic", "old", "-p", "0"))
                .contains("created topic old with 1 partition", "old-0, which ends at offset 2");
        assertThat(curl("GET", "topics/old/configs/retention.ms", "")).contains("\"value\":\"-1\"");
        assertThat(admin("stray", "list")).doesNotContain(copy);
    }

    @Test
    void onlyAListedLogIsRemoved() {
        assertThat(admin("stray", "remove", "1", path("notes"))).contains("manually");
        assertThat(admin("stray", "remove", "1", path("bills-0"))).contains("has no stray log");
        assertThat(admin("stray", "remove", "1", path("to-remove"), "--dry-run"))
                .contains("would remove");
        assertThat(admin("stray", "remove", "1", path("to-remove"))).contains("removed");

        assertThat(logs.toFile().list()).contains("notes", "bills-0").doesNotContain("to-remove");
    }

    @Test
    void theHealthAndTheListShowThem() {
        await().untilAsserted(() ->
                assertThat(admin("cluster", "health"))
                        .containsPattern("broker 1 has \\d stray logs: run `taffrail stray list`"));
        assertThat(admin("stray", "list", "--format", "json"))
                .contains(
                        "{\"broker\":1,\"path\":\"%s\",\"topic\":null,\"partition\":null,\"first_offset\":null,\"size_bytes\":1}"
                                .formatted(path("notes")));
    }

    @Test
    void aUserWhoMayOnlyDescribeTheClusterChangesNothing() {
        String copy = path("to-keep");

        assertThat(as("viewer", "stray", "list")).contains(copy);
        assertThat(as("viewer", "stray", "remove", "1", copy))
                .contains("is not authorized to ALTER");
        assertThat(as("viewer", "stray", "adopt", "1", copy, "--topic", "t", "-p", "0"))
                .contains("is not authorized to ALTER");
        assertThat(logs.resolve("to-keep")).exists();
    }

    private static String path(String name) {
        return logs.resolve(name).toString();
    }

    private static String admin(String... words) {
        return as(SecuredNode.ADMIN, words);
    }

    private static String as(String user, String... words) {
        var command =
                new ArrayList<>(List.of("--command-config", directory.resolve(user).toString()));
        command.addAll(List.of(words));
        command.addAll(List.of("--http", node.httpUrl()));
        return TaffrailCommand.run(command.toArray(String[]::new)).output();
    }

    private static void change(String method, String path, String body) {
        assertThat(curl(method, path, body)).isEmpty();
    }

    private static String curl(String method, String path, String body) {
        String id = admin("cluster", "info").replaceFirst("(?s).*cluster: (\\S+).*", "$1");
        return Program.run(
                        "curl",
                        "-s",
                        "-u",
                        SecuredNode.ADMIN + ":" + SecuredNode.PASSWORD,
                        "-X",
                        method,
                        "-H",
                        "Content-Type: application/json",
                        "-d",
                        body,
                        node.httpUrl() + "/v3/clusters/" + id + "/" + path)
                .output();
    }
}
