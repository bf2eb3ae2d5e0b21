/**
 * The query database, with the current metadata and its history. It follows the log on its own
 * thread and can be deleted at any time. No decision rule reads it.
 */
@NullMarked
package io.taffrail.controller.projection;

import org.jspecify.annotations.NullMarked;
