/**
 * Searches a range of the log: prefetches, matches whole batches, and reports progress. A search
 * belongs to one virtual thread, and its matching runs on a few threads that all searches share.
 */
@NullMarked
package io.taffrail.gateway.search;

import org.jspecify.annotations.NullMarked;
