/** Reads and writes resources as YAML, keeping line numbers for error messages. */
@NullMarked
package io.acko.adapters.crd.yaml;

import org.jspecify.annotations.NullMarked;
