/**
 * Builds the support bundle. Every file passes through {@link io.acko.adapters.ui.text.Redaction}
 * before it is written.
 */
@NullMarked
package io.acko.adapters.cli.bundle;

import org.jspecify.annotations.NullMarked;
