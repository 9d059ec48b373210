/**
 * Builds the Jobs that access a backup store, and parses their results (ADR 0082). The operator
 * itself never connects to a store.
 */
@NullMarked
package io.acko.domain.backup.job;

import org.jspecify.annotations.NullMarked;
