/**
 * Objects in a directory or an S3 bucket, for backups and tiered storage. Calls block, and are
 * thread-safe.
 */
@NullMarked
package io.taffrail.objectstore;

import org.jspecify.annotations.NullMarked;
