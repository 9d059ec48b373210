package io.acko.adapters.simulation.api;

import io.acko.domain.api.PublicApi;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a JUnit Jupiter test class that has a {@link SimulatedCluster} in a field. After each test,
 * the simulator checks that the operator violated no invariant and that no record was lost without
 * consent. If the test fails for any reason, its stack trace ends with the timeline and the seed.
 */
@ExtendWith(SimulationExtension.class)
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@PublicApi
public @interface SimulationTest {}
