/**
 * SQL queries over the records of topics. An engine is created for one statement and used by one
 * thread. It reads records on its own threads, through {@link io.taffrail.sql.AuthorizedTopics}.
 */
@NullMarked
package io.taffrail.sql;

import org.jspecify.annotations.NullMarked;
