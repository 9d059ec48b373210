/** The use cases that hold or speed up migrations, and that request a hold from other pods. */
@NullMarked
package io.acko.application.pod.migration;

import org.jspecify.annotations.NullMarked;
