/**
 * Follows the erasures of the metadata through this broker's logs and other files, and reports to
 * the controller. Owned by the checkpoint loop.
 */
@NullMarked
package io.taffrail.broker.erasure;

import org.jspecify.annotations.NullMarked;
