/**
 * The controller's commands and their encoding. The metadata log stores commands, and applying one
 * yields a reply. All are values that no thread owns. The package imports only the kernel.
 */
@NullMarked
package io.taffrail.controller.command;

import org.jspecify.annotations.NullMarked;
