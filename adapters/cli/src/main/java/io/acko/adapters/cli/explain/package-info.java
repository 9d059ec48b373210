/** The lookup and the output of {@code acko explain}. */
@NullMarked
package io.acko.adapters.cli.explain;

import org.jspecify.annotations.NullMarked;
