/** The HTTP API that lists and cancels pending records. It runs on the threads of requests. */
@NullMarked
package io.taffrail.gateway.rest.schedule;

import org.jspecify.annotations.NullMarked;
