/**
 * The HTTP API for records. Each request runs on a virtual thread of its own and may block it. The
 * paths under {@code /topics} are plain servlets because they carry the load; administration uses
 * Spring MVC.
 */
@NullMarked
package io.taffrail.gateway.rest;

import org.jspecify.annotations.NullMarked;
