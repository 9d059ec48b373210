/** The work queue: decides which cluster is reconciled when. */
@NullMarked
package io.acko.application.queue;

import org.jspecify.annotations.NullMarked;
