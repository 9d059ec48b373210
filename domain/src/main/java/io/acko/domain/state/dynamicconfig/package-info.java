/**
 * Derives the {@code set-config} commands for a configuration change and the queries that read it
 * back.
 *
 * <p>The server responds {@code ok} to values that it misinterprets, and loses dynamic settings
 * when it restarts. A setting therefore counts as changed only after it has been read back.
 */
@NullMarked
package io.acko.domain.state.dynamicconfig;

import org.jspecify.annotations.NullMarked;
