/** Reads and validates the resource files that a user names, and protects output files. */
@NullMarked
package io.acko.adapters.ui.file;

import org.jspecify.annotations.NullMarked;
