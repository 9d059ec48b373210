/** Installs the webhook configurations and stores their certificates. */
@NullMarked
package io.acko.adapters.kubernetes.webhook;

import org.jspecify.annotations.NullMarked;
