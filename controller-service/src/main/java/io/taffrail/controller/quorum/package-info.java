/**
 * The metadata log, which orders commands durably and applies them to an image. The thread that
 * applies the log owns the image, and all other threads read the published one. Only this package
 * imports Ratis.
 */
@NullMarked
package io.taffrail.controller.quorum;

import org.jspecify.annotations.NullMarked;
