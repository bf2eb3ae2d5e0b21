package io.taffrail.systemtest.examples;

import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import io.taffrail.systemtest.FreePorts;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Downloads Debezium, and starts a database and a worker. */
@Tag("swarm")
@Tag("clients")
class ChangeDataCaptureTest {

    @TempDir private Path data;

    @Test
    void everyCommandPrintsTheDocumentedOutputEvenAfterARestartOfTaffrail() throws Exception {
        var options =
                new UpOptions(data, FreePorts.next(), FreePorts.next(), "127.0.0.1", Map.of());
        Standalone node = Standalone.start(options);
        try (var example = Example.copy("change-data-capture", node)) {
            try {
                example.followReadme();
                node.close();
                node = Standalone.start(options);
                example.follow(
                        "psql -h 127.0.0.1 -p 5433 -U postgres -c \"update customers set city = 'Rome' where id = 3\"",
                        "UPDATE 1");
                example.follow(
                        "curl localhost:8080/topics/shop.public.customers/table/3",
                        "\"city\":\"Rome\"");
            } finally {
                example.follow("./run stop; rm -r /tmp/shop-5433", "");
            }
        } finally {
            node.close();
        }
    }
}
