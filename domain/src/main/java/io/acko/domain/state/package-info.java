/** State that is derived from an observation and shared by several policies. */
@NullMarked
package io.acko.domain.state;

import org.jspecify.annotations.NullMarked;
