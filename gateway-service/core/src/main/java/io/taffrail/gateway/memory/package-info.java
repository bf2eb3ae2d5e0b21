/**
 * Limits the memory of HTTP requests and answers: requests get it, wait for it, or are refused. Any
 * thread may ask.
 */
@NullMarked
package io.taffrail.gateway.memory;

import org.jspecify.annotations.NullMarked;
