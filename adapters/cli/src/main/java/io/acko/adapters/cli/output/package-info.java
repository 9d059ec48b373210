/** Terminal output. Printers depend only on values, so they can be tested without a cluster. */
@NullMarked
package io.acko.adapters.cli.output;

import org.jspecify.annotations.NullMarked;
