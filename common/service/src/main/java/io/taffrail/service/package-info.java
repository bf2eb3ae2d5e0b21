/** The beans that every service imports: metrics scraping, TLS and HTTP authentication. */
@NullMarked
package io.taffrail.service;

import org.jspecify.annotations.NullMarked;
