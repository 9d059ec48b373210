/** The status fields of the CRDs. */
@NullMarked
package io.acko.adapters.crd.model.status;

import org.jspecify.annotations.NullMarked;
