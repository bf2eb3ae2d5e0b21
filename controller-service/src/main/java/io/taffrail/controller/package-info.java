/** The controller, which decides the cluster metadata and distributes it to all other nodes. */
@NullMarked
package io.taffrail.controller;

import org.jspecify.annotations.NullMarked;
