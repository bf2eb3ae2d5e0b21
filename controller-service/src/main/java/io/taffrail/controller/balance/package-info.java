/**
 * Balances leadership among brokers by proposing elections on a timer. Owned by the controller's
 * loop. The decision logic is with the other rules.
 */
@NullMarked
package io.taffrail.controller.balance;

import org.jspecify.annotations.NullMarked;
