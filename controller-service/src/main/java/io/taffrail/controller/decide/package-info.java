/**
 * The decision rules: pure functions from an image and a command to events and a reply. Every
 * controller runs them on the thread that applies the log and must get the same result. They
 * therefore use no clock, randomness, disk or network, only the values in the command.
 */
@NullMarked
package io.taffrail.controller.decide;

import org.jspecify.annotations.NullMarked;
