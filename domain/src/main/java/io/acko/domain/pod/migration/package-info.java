/**
 * The rules by which a pod holds or speeds up its server's migrations, and restores its settings.
 */
@NullMarked
package io.acko.domain.pod.migration;

import org.jspecify.annotations.NullMarked;
