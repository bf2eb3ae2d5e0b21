/**
 * The lag and the problems of mirrored topics, for the dashboard, the alerts and the metrics. One
 * round of {@link io.taffrail.gateway.mirror.MirrorMonitor} runs at a time, on a virtual thread.
 */
@NullMarked
package io.taffrail.gateway.mirror;

import org.jspecify.annotations.NullMarked;
