/**
 * The HTTP API that tells what a queue or a webhook has done with a record, and delivers records
 * again. Each request runs on a virtual thread, which may block.
 */
@NullMarked
package io.taffrail.gateway.rest.support;

import org.jspecify.annotations.NullMarked;
