package io.taffrail.systemtest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.Installed;
import io.taffrail.systemtest.SourceTree;
import io.taffrail.systemtest.libraries.Nginx;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Chromium produces keyed frames and acknowledges event streams, through nginx. */
@Tag("system")
@Tag("alone")
@Tag("swarm")
@Tag("proxies")
@ExtendWith(SharedCluster.class)
class BrowserDeliveryTest {

    @Test
    void closedTabsAndKilledGatewaysLoseNoRecordAndRepeatNoFrame(
            LocalCluster cluster, @TempDir Path directory) throws Exception {
        Installed.assumeChromium();
        cluster.createTopic("tabs", 4);
        List<String> output = new ArrayList<>();

        try (var proxy =
                Nginx.balancing(
                        directory,
                        URI.create(cluster.httpUrl(1)).getPort(),
                        URI.create(cluster.httpUrl(2)).getPort())) {
            Process browser =
                    new ProcessBuilder(
                                    "node",
                                    SourceTree.resolve("web-ui/dev/closedTabs.mjs").toString(),
                                    proxy.url(),
                                    "tabs")
                            .redirectErrorStream(true)
                            .start();
            try (var lines = browser.inputReader();
                    var replies = new PrintWriter(browser.outputWriter(), true)) {
                for (String line; (line = lines.readLine()) != null; ) {
                    output.add(line);
                    if (line.startsWith("gateway-")) {
                        ProcessHandle.of(cluster.pid(line)).orElseThrow().destroyForcibly();
                    } else if (line.equals("heal")) {
                        cluster.heal();
                        replies.println();
                    }
                }
            } finally {
                browser.destroy();
            }
        }

        System.out.println(output);
        assertThat(output).contains("gateway-1", "gateway-2", "processed 100000", "stored 100000");
    }
}
