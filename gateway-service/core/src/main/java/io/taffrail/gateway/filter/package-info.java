/**
 * Record filters: parses conditions and matches records against them. Pure, and usable on any
 * thread.
 */
@NullMarked
package io.taffrail.gateway.filter;

import org.jspecify.annotations.NullMarked;
