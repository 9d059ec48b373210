/** Formats text for users: wrapped lines, tables, relative times and redacted secrets. */
@NullMarked
package io.acko.adapters.ui.text;

import org.jspecify.annotations.NullMarked;
