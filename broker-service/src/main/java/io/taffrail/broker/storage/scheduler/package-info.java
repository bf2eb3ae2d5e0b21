/** Shares a disk between commits and all other work, and keeps event loops from waiting for it. */
@NullMarked
package io.taffrail.broker.storage.scheduler;

import org.jspecify.annotations.NullMarked;
