/**
 * Conditions on records: how they are written, and which records meet them. Pure; any thread may
 * use them.
 */
@NullMarked
package io.taffrail.gateway.filter;

import org.jspecify.annotations.NullMarked;
