/**
 * One HTTP request, and the forms in which failures are told. Each request has its own objects, on
 * its own thread.
 */
@NullMarked
package io.taffrail.gateway.http;

import org.jspecify.annotations.NullMarked;
