/**
 * Offline schema validation, {@code acko explain} and the field reference.
 *
 * <p>All three read the generated CRDs instead of the model classes, so they cannot disagree with
 * the API server.
 */
@NullMarked
package io.acko.adapters.crd.schema;

import org.jspecify.annotations.NullMarked;
