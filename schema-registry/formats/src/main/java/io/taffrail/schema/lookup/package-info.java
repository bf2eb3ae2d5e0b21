/** Finds the schema of a record through a registry's API. The caller sends the requests. */
@NullMarked
package io.taffrail.schema.lookup;

import org.jspecify.annotations.NullMarked;
