/** Issues, loads and rotates the webhook's TLS certificates. */
@NullMarked
package io.acko.adapters.webhook.certificate;

import org.jspecify.annotations.NullMarked;
