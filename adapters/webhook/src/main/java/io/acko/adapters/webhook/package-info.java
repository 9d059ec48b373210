/**
 * The admission webhook for clusters and templates, and its TLS certificates.
 *
 * <p>The webhook fails closed, so an outage or an expired certificate would block every edit of
 * every cluster. Each request therefore gets a timely response, and the API server trusts the
 * certificate of every replica throughout a rotation.
 */
@NullMarked
package io.acko.adapters.webhook;

import org.jspecify.annotations.NullMarked;
