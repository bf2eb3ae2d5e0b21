/**
 * The controller as a Spring Boot service, which creates beans from properties. It is the only
 * place that assembles the components into a separate process.
 */
@NullMarked
package io.taffrail.controller.app;

import org.jspecify.annotations.NullMarked;
