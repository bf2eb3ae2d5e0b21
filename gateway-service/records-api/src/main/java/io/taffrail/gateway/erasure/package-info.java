/**
 * Prepares an erasure for the brokers: finds the stored forms of its keys, and stops what would
 * write them again. Each request uses its own objects, on its own thread.
 */
@NullMarked
package io.taffrail.gateway.erasure;

import org.jspecify.annotations.NullMarked;
