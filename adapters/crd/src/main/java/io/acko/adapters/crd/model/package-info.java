/** The custom resource types from which the CRDs are generated. */
@NullMarked
package io.acko.adapters.crd.model;

import org.jspecify.annotations.NullMarked;
