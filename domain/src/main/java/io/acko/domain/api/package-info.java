/** Marks the supported Java API. Start at {@link io.acko.domain.api.PublicApi}. */
@NullMarked
package io.acko.domain.api;

import org.jspecify.annotations.NullMarked;
