/** The HTTPS server that answers AdmissionReview requests. */
@NullMarked
package io.acko.adapters.webhook.server;

import org.jspecify.annotations.NullMarked;
