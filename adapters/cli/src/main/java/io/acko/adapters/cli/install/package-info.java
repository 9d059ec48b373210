/** The commands that print the operator's installation manifests. */
@NullMarked
package io.acko.adapters.cli.install;

import org.jspecify.annotations.NullMarked;
