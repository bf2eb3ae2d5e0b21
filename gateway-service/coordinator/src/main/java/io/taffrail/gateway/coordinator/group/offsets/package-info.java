/** The committed offsets of groups, which work the same for every membership protocol. */
@NullMarked
package io.taffrail.gateway.coordinator.group.offsets;

import org.jspecify.annotations.NullMarked;
