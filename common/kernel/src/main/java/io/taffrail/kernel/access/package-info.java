/**
 * Authorization: users, credentials, ACLs and quotas as immutable values, and the single rule set
 * that every API checks ({@link io.taffrail.kernel.access.AccessRules}). Nothing here is confined
 * to a thread.
 */
@NullMarked
package io.taffrail.kernel.access;

import org.jspecify.annotations.NullMarked;
