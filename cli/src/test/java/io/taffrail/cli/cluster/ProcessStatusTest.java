package io.taffrail.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ProcessStatusTest {

    private static final List<LongFunction<Optional<ProcessStatus>>> SOURCES =
            List.of(ProcessStatus::of, ProcessStatus::fromPs);

    @Test
    @Tag("system")
    void bothSourcesReportALongCommandLineAStopAndAnExit() throws Exception {
        String last = "x".repeat(30_000) + "/with space/node.properties";
        Process process = new ProcessBuilder("sh", "-c", "kill -s STOP $$; true", last).start();
        try {
            for (var source : SOURCES) {
                await().until(() -> source.apply(process.pid()).orElseThrow().state() == 'T');
                ProcessStatus status = source.apply(process.pid()).orElseThrow();
                assertThat(status.commandLine()).endsWith(last);
                assertThat(status.residentKb()).isPositive();
            }
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(SOURCES).allMatch(source -> source.apply(process.pid()).isEmpty());
    }

    @Test
    void aCommandLineIsCompleteOrEmptyWhileTheProcessExecutesOtherPrograms() throws Exception {
        String script = "[ $1 = 0 ] || exec sh -c \"$0\" \"$0\" $(($1 - 1)) node.properties";
        Process process =
                new ProcessBuilder("sh", "-c", script, script, "1500", "node.properties").start();
        while (process.isAlive()) {
            String line =
                    ProcessStatus.of(process.pid()).map(ProcessStatus::commandLine).orElse("");
            assertThat(line).matches("|sh -c .* node.properties");
        }
        assertThat(process.exitValue()).isZero();
    }
}
