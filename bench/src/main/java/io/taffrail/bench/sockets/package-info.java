/**
 * WebSocket load generators with minimal cost per record, because they share CPUs with the server
 * under test. One selector thread owns all sockets.
 */
@NullMarked
package io.taffrail.bench.sockets;

import org.jspecify.annotations.NullMarked;
