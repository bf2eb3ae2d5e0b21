/**
 * The gateway's Tomcat connector, in which idle connections have no buffers. It runs on Tomcat's
 * threads.
 */
@NullMarked
package io.taffrail.gateway.tomcat;

import org.jspecify.annotations.NullMarked;
