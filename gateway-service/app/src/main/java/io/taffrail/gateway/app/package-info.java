/**
 * The gateway as a Spring Boot application: properties, beans and health checks. Beans are created
 * on the main thread, and the components run on their own threads.
 */
@NullMarked
package io.taffrail.gateway.app;

import org.jspecify.annotations.NullMarked;
