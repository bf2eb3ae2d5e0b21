/** Hashes and indexes of record keys. An index belongs to the thread that created it. */
@NullMarked
package io.taffrail.gateway.keys;

import org.jspecify.annotations.NullMarked;
