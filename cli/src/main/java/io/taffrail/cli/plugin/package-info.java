/** Installs Kafka Connect and its plugins on this machine, on the command's thread. */
@NullMarked
package io.taffrail.cli.plugin;

import org.jspecify.annotations.NullMarked;
