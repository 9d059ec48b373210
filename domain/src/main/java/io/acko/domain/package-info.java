/**
 * The operator's decisions, as functions without side effects. No code here reads a clock, draws a
 * random number, logs, or calls another system. The time and the observed state are passed as
 * arguments.
 */
@NullMarked
package io.acko.domain;

import org.jspecify.annotations.NullMarked;
