/**
 * The rules by which a pod decides without the operator. They see only what a pod can see: info
 * responses, its files and a clock.
 */
@NullMarked
package io.acko.domain.pod;

import org.jspecify.annotations.NullMarked;
