package io.taffrail.cli.plugin;

import java.io.IOException;
import java.nio.file.Path;

/** The files of one directory: a plugin, or the worker's libraries. */
interface Installable {

    /** Relative to the {@link ConnectHome}. */
    Path location();

    boolean isInstalledIn(Path directory) throws IOException;

    /** Fills an empty directory, and verifies what it has written. */
    void writeTo(Path directory, Downloads downloads) throws IOException;
}
