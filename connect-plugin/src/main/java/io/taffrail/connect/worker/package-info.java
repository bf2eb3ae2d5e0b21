/** Access to the worker in which the plugin runs, from any thread. */
@NullMarked
package io.taffrail.connect.worker;

import org.jspecify.annotations.NullMarked;
