package io.acko.adapters.wiring;

import com.google.inject.BindingAnnotation;
import io.acko.domain.api.PublicApi;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Injects the adapter that your module replaces, so that yours can delegate to it. It is the real
 * adapter in the operator, and the simulated one in a simulation.
 *
 * {@snippet :
 * @Provides
 * EventRecorder events(@BuiltIn EventRecorder kubernetes) {
 *   return (cluster, event) -> {
 *     System.out.println(event.message());
 *     kubernetes.record(cluster, event);
 *   };
 * }
 * }
 */
@BindingAnnotation
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
@PublicApi
public @interface BuiltIn {}
