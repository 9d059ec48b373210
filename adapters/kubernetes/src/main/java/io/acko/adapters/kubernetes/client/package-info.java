/** The connection to the API server: settings, REST requests and the classification of errors. */
@NullMarked
package io.acko.adapters.kubernetes.client;

import org.jspecify.annotations.NullMarked;
