package io.taffrail.systemtest.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("swarm")
@Tag("copies")
class RestoredEndpointsTest {

    @TempDir Path directory;

    @Test
    void aRestoreNeitherReplacesAnEndpointNorAddsOneToAnExcludedTopic() throws Exception {
        String target = "file://" + directory.resolve("backups");
        String key =
                Files.writeString(directory.resolve("key"), "a key of more than sixteen characters")
                        .toString();
        String restored;
        try (var site = new SecuredSite(directory.resolve("original"), Map.of())) {
            site.call("PUT", "/topics/live/inbound/in", "{'sender':'url'}");
            site.call("PUT", "/topics/live/inbound/leaked", "{'sender':'url'}");
            restored =
                    site.call("PUT", "/topics/lost/inbound/in", "{'sender':'url'}")
                            .get("path")
                            .asString();
            site.run("backup", "create", target, "--key-file", key);
        }
        try (var site = new SecuredSite(directory.resolve("new"), Map.of())) {
            String live =
                    site.call("PUT", "/topics/live/inbound/in", "{'sender':'url'}")
                            .get("path")
                            .asString();

            site.run("restore", target, "--key-file", key, "--exclude", "live");

            assertThat(site.call("GET", "/topics/*/inbound", "").get("endpoints"))
                    .map(each -> each.get("path").asString())
                    .containsExactly(live, restored);
        }
    }
}
