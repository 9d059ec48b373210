package io.acko.domain.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a type or method that code outside this project may use, but that may change in any
 * release. Its signatures contain the operator's model of a cluster, which grows with each safety
 * check.
 *
 * <p>On a type that is partly {@link PublicApi}, it marks further members. On a method of a
 * supported type, it excludes that method from the support.
 */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Provisional {
  /**
   * The names of the provisional members, with {@code new} for the constructors. By default, all
   * members and nested types are provisional.
   */
  String[] only() default {};
}
