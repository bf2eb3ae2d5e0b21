/** A node's link to the controller: registration, heartbeats and following the metadata log. */
@NullMarked
package io.taffrail.protocol.link;

import org.jspecify.annotations.NullMarked;
