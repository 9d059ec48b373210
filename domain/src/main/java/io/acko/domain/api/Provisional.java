package io.acko.domain.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a type or method that code outside this project may use, but that may change in any
 * release. Such code exposes the operator's model of a cluster, and that model grows with each new
 * safety check.
 *
 * <p>A type can have both this annotation and {@link PublicApi}. The members in {@link
 * PublicApi#only} are then supported, and this annotation marks additional members as provisional.
 * If a single method of a supported type has this annotation, only that method is provisional.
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
