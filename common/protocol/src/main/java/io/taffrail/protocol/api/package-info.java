/** The APIs that every node serves from its metadata image or forwards to the controller. */
@NullMarked
package io.taffrail.protocol.api;

import org.jspecify.annotations.NullMarked;
