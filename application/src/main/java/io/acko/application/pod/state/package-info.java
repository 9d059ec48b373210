/** What an agent tells the operator and the other agents, and how it asks another agent. */
@NullMarked
package io.acko.application.pod.state;

import org.jspecify.annotations.NullMarked;
