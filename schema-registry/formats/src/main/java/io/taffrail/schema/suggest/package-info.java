/**
 * Suggests a schema for schemaless JSON records or the columns of a CSV text. Pure: the same
 * records give the same schema. An inference is confined to one thread.
 */
@NullMarked
package io.taffrail.schema.suggest;

import org.jspecify.annotations.NullMarked;
