/**
 * Metrics code shared by the services: series built at scrape time, request timing, and the filter
 * for framework metrics. A scrape reads values that other threads record. Imports Micrometer and
 * the Prometheus model, but no service.
 */
@NullMarked
package io.taffrail.metrics;

import org.jspecify.annotations.NullMarked;
