/**
 * Authenticates HTTP requests against the cluster's users with Spring Security, which is not loaded
 * while authentication is disabled. Each request is handled on its own thread.
 */
@NullMarked
package io.taffrail.gateway.app.signin;

import org.jspecify.annotations.NullMarked;
