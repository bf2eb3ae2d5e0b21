/**
 * How every service's process begins, and what it says when it cannot. Owned by the thread that
 * starts the service.
 */
@NullMarked
package io.taffrail.service.start;

import org.jspecify.annotations.NullMarked;
