package io.taffrail.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.controller.command.ControllerCommand.ChangePassword;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CredentialEdit;
import io.taffrail.controller.quorum.LocalMetadataLog;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.kernel.runtime.ThreadLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstUsersTest {

    private static final String ALICE = "alice SCRAM-SHA-256 4096 c2FsdA== a2V5 c2VydmVy\n";

    @TempDir private Path directory;
    private final LocalMetadataLog log = new LocalMetadataLog(Clock.system(), 1);
    private final Loop loop = new ThreadLoop("controller", 100, Clock.system(), failure -> {});
    private Path file;

    @BeforeEach
    void writeFile() throws IOException {
        file = Files.writeString(directory.resolve("first-users"), ALICE);
    }

    @AfterEach
    void close() {
        loop.close();
    }

    @Test
    void aNewClusterGetsTheUsersOfTheFile() {
        log.listen(new FirstUsers(log, loop, file));
        log.start();
        log.propose(new CreateCluster(), "Controller");

        await().untilAsserted(() -> assertThat(log.image().access().users()).contains("alice"));
    }

    @Test
    void aClusterThatHasUsersKeepsThemUnchanged() {
        log.start();
        log.propose(new CreateCluster(), "Controller");
        var bobs =
                new CredentialEdit(
                        "SCRAM-SHA-256",
                        new ScramCredential("SCRAM-SHA-256", "c2FsdA==", "a2V5", "c2VydmVy", 4096));
        log.propose(new ChangePassword("bob", List.of(bobs)), "User:admin");
        var users = new FirstUsers(log, loop, file);

        users.onLeadership(true);

        var isLooped = new CompletableFuture<Boolean>();
        loop.execute(() -> isLooped.complete(true));
        assertThat(isLooped.join()).isTrue();
        assertThat(log.image().access().users()).containsExactly("bob");
    }

    @Test
    void aResetFileReplacesThePasswordAndIsDeleted() throws IOException {
        Path reset =
                Files.writeString(
                        directory.resolve("password-reset"), ALICE.replace("c2FsdA==", "bmV3"));
        log.listen(new FirstUsers(log, loop, file));
        log.start();
        log.propose(new CreateCluster(), "Controller");

        await().untilAsserted(() -> assertThat(reset).doesNotExist());
        assertThat(log.image().access().credentials("alice").values())
                .extracting(ScramCredential::salt)
                .containsExactly("bmV3");
    }

    @Test
    void anInvalidLineIsReportedWithItsNumber() throws IOException {
        Files.writeString(file, ALICE + "bob secret\n");

        assertThatThrownBy(() -> new FirstUsers(log, loop, file))
                .hasMessageContaining("line 2: expected USER MECHANISM ITERATIONS");
    }
}
