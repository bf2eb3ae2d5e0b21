/** Checks a pipeline before it is created, on the thread of the request. It changes nothing. */
@NullMarked
package io.taffrail.connect.check;

import org.jspecify.annotations.NullMarked;
