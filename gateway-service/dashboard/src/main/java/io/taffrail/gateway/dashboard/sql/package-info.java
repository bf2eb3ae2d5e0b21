/**
 * SQL queries over the records of topics, for the dashboard. An engine in a separate process
 * executes them. Each statement reads its records on a platform thread, because waiting for that
 * process would pin a virtual thread's carrier. Does not depend on HTTP.
 */
@NullMarked
package io.taffrail.gateway.dashboard.sql;

import org.jspecify.annotations.NullMarked;
