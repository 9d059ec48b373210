/** The program that runs in a database pod. It connects the use cases to the ports of Linux. */
@NullMarked
package io.acko.adapters.pod.agent;

import org.jspecify.annotations.NullMarked;
