/**
 * Translates settings from a file, environment variables and the command line into service
 * properties. Owned by the thread that starts the service.
 */
@NullMarked
package io.taffrail.service.settings;

import org.jspecify.annotations.NullMarked;
