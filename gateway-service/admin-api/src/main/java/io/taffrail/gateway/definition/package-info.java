/**
 * Topics as a file describes them: reads and writes such files, and decides what an import changes.
 * Pure.
 */
@NullMarked
package io.taffrail.gateway.definition;

import org.jspecify.annotations.NullMarked;
