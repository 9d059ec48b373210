/** Generates the CRD files during the build. */
@NullMarked
package io.acko.adapters.crd.generator;

import org.jspecify.annotations.NullMarked;
