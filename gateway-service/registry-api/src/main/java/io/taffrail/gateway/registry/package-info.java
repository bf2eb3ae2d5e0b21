/**
 * The schema registry on one gateway. It follows the log of the registry's topic, and appends the
 * entries that the rules produce. Its state is confined to one loop, and images of it may be read
 * on any thread.
 */
@NullMarked
package io.taffrail.gateway.registry;

import org.jspecify.annotations.NullMarked;
