/**
 * Custody: a spec that would leave records behind reaches no file and no pod without consent.
 *
 * <p>Rule: nothing is applied while the spec lacks a namespace that may have records, or has them
 * in another place than they are while all servers are to stop or to start together, or gives up
 * their second copies while pods are to leave.
 *
 * <p>Why: the gate guards only the pods that the operator takes. Once a file is changed, every pod
 * that a drain or a person makes anew starts with it; and servers that wake together have nobody
 * who could give them their records back.
 */
@NullMarked
package io.acko.domain.concern.custody;

import org.jspecify.annotations.NullMarked;
