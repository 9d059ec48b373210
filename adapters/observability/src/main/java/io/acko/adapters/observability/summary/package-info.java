/** What logs, metrics and traces all report about a finished reconcile. */
@NullMarked
package io.acko.adapters.observability.summary;

import org.jspecify.annotations.NullMarked;
