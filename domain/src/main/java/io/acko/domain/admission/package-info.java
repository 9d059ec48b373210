/**
 * Validation and defaulting of clusters and templates.
 *
 * <p>Errors are reported when the user applies a change, instead of when a server fails to start.
 * The webhook, the reconcile and the CLI run the same rules, so a cluster is equally safe without
 * the webhook.
 */
@NullMarked
package io.acko.domain.admission;

import org.jspecify.annotations.NullMarked;
