/**
 * What goes to others when help is needed: all that is known of a cluster in one archive, and no
 * secret.
 *
 * <p>Nothing is left to whoever writes a file of it: every text passes {@link
 * io.acko.adapters.ui.text.Redaction} on its way into the archive.
 */
@NullMarked
package io.acko.adapters.cli.bundle;

import org.jspecify.annotations.NullMarked;
