/**
 * What others may rely on: {@link io.acko.domain.api.PublicApi} marks the supported Java API, and
 * {@link io.acko.domain.api.PersistedKey} lists the names of the persisted state.
 */
@NullMarked
package io.acko.domain.api;

import org.jspecify.annotations.NullMarked;
