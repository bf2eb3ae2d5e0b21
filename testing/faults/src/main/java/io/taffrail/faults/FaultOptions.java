package io.taffrail.faults;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The options of {@code bench/faults}, which describes them. Null if other options decide the
 * default.
 */
final class FaultOptions {

    @Option(names = "--home", required = true)
    Path home = Path.of("");

    @Option(names = "--data", required = true)
    Path data = Path.of("");

    @Option(names = "--port", converter = Count.class)
    int port = 23_000;

    @Option(names = "--fault")
    @Nullable String fault;

    @Option(names = "--mix")
    @Nullable String mix;

    @Option(names = "--life")
    @Nullable Integer life;

    @Option(names = "--quiet")
    String quiet = "life";

    @Option(names = "--layout")
    String layout = "separate";

    @Option(names = "--runs", converter = Count.class)
    int runs = 1;

    @Option(names = "--rounds", converter = Count.class)
    int rounds = 5;

    @Option(names = "--seconds", converter = Count.class)
    @Nullable Integer seconds;

    @Option(names = "--seed")
    long seed = System.nanoTime() >>> 20;

    @Option(names = "--workload")
    @Nullable String workload;

    @Option(names = "--rate", converter = Count.class)
    @Nullable Integer rate;

    @Option(names = "--tls")
    String tls = "off";

    @Option(names = "--file-system")
    String fileSystem = "ext4";

    @Option(names = "--backup")
    String backup = "";

    static FaultOptions parse(String... arguments) {
        var options = new FaultOptions();
        new CommandLine(options).setOverwrittenOptionsAllowed(true).parseArgs(arguments);
        return options;
    }

    static final class Count implements CommandLine.ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            int value = Integer.parseInt(text);
            if (value < 1) {
                throw new CommandLine.TypeConversionException(value + " is below 1: raise it");
            }
            return value;
        }
    }
}
