package io.acko.domain.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a type that code outside this project may use, with its members and nested types. Every
 * other type is {@link Provisional} or internal, even if it is public, and may change in any
 * release.
 *
 * <p>A patch release does not break this API. Before 1.0 a minor release may, and the changelog
 * then says so. A minor release may also add enum constants and subtypes of sealed types.
 *
 * <p>The generated Javadoc has a <a href="class-use/PublicApi.html">list of the marked types</a> in
 * the domain module.
 */
@Documented
@Target(ElementType.TYPE)
public @interface PublicApi {
  /**
   * The names of the supported methods and fields, if the type is only partly supported. Its other
   * members, its constructors and its unmarked nested types are then internal.
   */
  String[] only() default {};
}
