/**
 * Authorization, with one rule per API. A rule depends only on the request, the caller's
 * permissions and the metadata. {@link io.taffrail.protocol.access.ApiAuthorizer} applies the rules
 * at every listener, and to the requests that a gateway sends for its users. Any thread may use
 * this package.
 */
@NullMarked
package io.taffrail.protocol.access;

import org.jspecify.annotations.NullMarked;
