/** The HTTP API of the dashboard. It blocks the web server's request threads. */
@NullMarked
package io.taffrail.gateway.dashboard.rest;

import org.jspecify.annotations.NullMarked;
