/**
 * Counter-examples that prove the architecture rules can fail. Each has the production layer names
 * below its own root.
 */
@NullMarked
package io.acko.planted;

import org.jspecify.annotations.NullMarked;
