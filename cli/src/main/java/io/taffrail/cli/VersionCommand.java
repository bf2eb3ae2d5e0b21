package io.taffrail.cli;

import io.taffrail.cli.command.Output;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;

/**
 * {@code taffrail version}, and what {@code --version} prints after every command. Maven copies the
 * version from the parent POM.
 */
@Command(
        name = "version",
        description = "Show the version of this program.",
        mixinStandardHelpOptions = true)
final class VersionCommand implements Callable<Integer>, IVersionProvider {

    private static final String RESOURCE = "release.properties";

    @Mixin private Output output = new Output();

    @Override
    public Integer call() throws IOException {
        output.print(Map.of("version", version()), getVersion()[0]);
        return 0;
    }

    @Override
    public String[] getVersion() throws IOException {
        return new String[] {"taffrail " + version()};
    }

    private static String version() throws IOException {
        try (InputStream in = VersionCommand.class.getResourceAsStream(RESOURCE)) {
            var properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return properties.getProperty("version", "unknown");
        }
    }
}
