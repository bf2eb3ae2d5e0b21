/**
 * What is set in a file, in variables and on the command line, as properties of the services. Owned
 * by the thread that starts the service.
 */
@NullMarked
package io.taffrail.service.settings;

import org.jspecify.annotations.NullMarked;
