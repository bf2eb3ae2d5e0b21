/**
 * The read-only HTTP API of the projection, for dashboards and operators. Every list is paged, and
 * every page has a size limit.
 */
@NullMarked
package io.taffrail.controller.rest;

import org.jspecify.annotations.NullMarked;
