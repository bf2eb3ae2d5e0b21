/** The route table, and the validation of requests against it. Immutable; any thread may use it. */
@NullMarked
package io.taffrail.gateway.http.route;

import org.jspecify.annotations.NullMarked;
