/** Evaluates the cron expressions of backup schedules. */
@NullMarked
package io.acko.adapters.crd.cron;

import org.jspecify.annotations.NullMarked;
