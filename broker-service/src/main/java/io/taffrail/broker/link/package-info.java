/**
 * The replica fetchers that connect this broker to others and handle waiting, retries and
 * reconnection. Decisions about the data are made elsewhere, and the transport is behind ports that
 * {@code api} implements.
 */
@NullMarked
package io.taffrail.broker.link;

import org.jspecify.annotations.NullMarked;
