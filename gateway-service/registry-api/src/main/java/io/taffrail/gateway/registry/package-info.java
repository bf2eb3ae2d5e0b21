/**
 * The registry as one gateway has it: follows the log of the registry's topic, and appends to it
 * what the rules decide. Its state belongs to one loop; images of it go to any thread.
 */
@NullMarked
package io.taffrail.gateway.registry;

import org.jspecify.annotations.NullMarked;
