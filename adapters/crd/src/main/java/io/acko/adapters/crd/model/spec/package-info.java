/** The spec fields of the CRDs, with their descriptions and validation rules. */
@NullMarked
package io.acko.adapters.crd.model.spec;

import org.jspecify.annotations.NullMarked;
