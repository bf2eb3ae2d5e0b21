/**
 * Objects in a directory or an S3 bucket, for backups and tiered storage. Calls block, and are
 * thread-safe.
 */
@NullMarked
package io.taffrail.store;

import org.jspecify.annotations.NullMarked;
