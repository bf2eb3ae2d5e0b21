/**
 * Where a group's offsets go in a reset. Pure: the caller brings what is committed and where the
 * logs begin and end.
 */
@NullMarked
package io.taffrail.gateway.reset;

import org.jspecify.annotations.NullMarked;
