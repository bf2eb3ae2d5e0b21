/** Reads and writes records with the schema registry. An instance belongs to one task. */
@NullMarked
package io.taffrail.connect.registry;

import org.jspecify.annotations.NullMarked;
