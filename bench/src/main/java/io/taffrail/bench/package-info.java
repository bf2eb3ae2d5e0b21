/**
 * The command-line options shared by the load generators. Each generator is a separate process with
 * one main thread; nothing here runs in a server.
 */
@NullMarked
package io.taffrail.bench;

import org.jspecify.annotations.NullMarked;
