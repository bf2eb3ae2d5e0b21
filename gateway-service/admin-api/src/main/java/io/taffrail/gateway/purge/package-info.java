/**
 * Which records of a topic a deletion is about. Pure: the caller brings where the logs begin and
 * end.
 */
@NullMarked
package io.taffrail.gateway.purge;

import org.jspecify.annotations.NullMarked;
