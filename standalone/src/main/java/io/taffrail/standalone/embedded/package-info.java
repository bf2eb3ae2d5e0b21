/**
 * A cluster for the tests of other programs. JUnit starts one for each test class. This package
 * shares the user's class path with arbitrary libraries, so it needs only JUnit and JDK 17, and the
 * node runs in a separate process.
 */
@NullMarked
package io.taffrail.standalone.embedded;

import org.jspecify.annotations.NullMarked;
