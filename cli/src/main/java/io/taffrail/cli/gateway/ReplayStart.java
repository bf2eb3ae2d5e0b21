package io.taffrail.cli.gateway;

import picocli.CommandLine.Option;

/** The time from which a replay delivers records again. */
final class ReplayStart {

    @Option(
            names = "--since",
            paramLabel = "TIME",
            required = true,
            description =
                    "A time such as 2026-11-20T10:00:00Z, or a duration before now such as 2h.")
    String time = "";
}
