package io.taffrail.cli.registry;

import picocli.CommandLine.Option;

/**
 * For commands whose {@code --version} selects a schema version instead of printing the program's.
 */
final class HelpOption {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    private boolean isWanted;

    boolean isWanted() {
        return isWanted;
    }
}
