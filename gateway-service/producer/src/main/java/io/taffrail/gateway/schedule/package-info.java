/**
 * Delayed delivery. Each schedule is owned by one gateway, which indexes its log and moves due
 * records to their topic in transactions. All state is owned by the schedules' loop.
 */
@NullMarked
package io.taffrail.gateway.schedule;

import org.jspecify.annotations.NullMarked;
