/**
 * Parses and validates {@code aerospikeConfig}.
 *
 * <p>One parse produces both the findings and the syntax tree of {@code aerospike.conf}, so what is
 * validated is exactly what is rendered.
 */
@NullMarked
package io.acko.domain.aerospike.validation;

import org.jspecify.annotations.NullMarked;
