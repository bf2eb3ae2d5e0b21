/**
 * The startup of a service's process, and the reporting of startup failures. Owned by the thread
 * that starts the service.
 */
@NullMarked
package io.taffrail.service.start;

import org.jspecify.annotations.NullMarked;
