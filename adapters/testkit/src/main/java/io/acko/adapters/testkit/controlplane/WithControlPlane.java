package io.acko.adapters.testkit.controlplane;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks tests that need a real control plane, and injects the shared {@link ControlPlane} into
 * their parameters. Without a control plane, the tests are skipped. If {@code
 * -Dcontrol-plane.required=true} is set, they fail instead.
 *
 * <p>This annotation also puts the tests into the test tier {@code full}, with a JUnit tag. A test
 * of another tier uses {@link ControlPlaneExtension} directly.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("full")
@Tag("control-plane")
@ExtendWith(ControlPlaneExtension.class)
public @interface WithControlPlane {
  /**
   * Whether the class gets a new control plane instead of the shared one. A class needs its own
   * control plane if it stops the API server, changes CRDs, installs the operator or depends on all
   * namespaces.
   */
  boolean exclusive() default false;
}
