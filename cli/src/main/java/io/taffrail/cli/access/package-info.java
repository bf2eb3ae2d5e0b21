/** Commands for API keys, user groups and quotas, and the ACL presets. */
@NullMarked
package io.taffrail.cli.access;

import org.jspecify.annotations.NullMarked;
