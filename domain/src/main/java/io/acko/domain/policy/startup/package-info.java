/**
 * Policies that a starting pod waits for: volume initialization, access addresses and the readiness
 * gate. They communicate through annotations and conditions, so pods need no access to the API
 * server.
 */
@NullMarked
package io.acko.domain.policy.startup;

import org.jspecify.annotations.NullMarked;
