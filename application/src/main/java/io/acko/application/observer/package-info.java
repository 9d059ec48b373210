/**
 * Decorators of {@code ClusterObserver} that resolve templates and add resources that have no
 * informer.
 */
@NullMarked
package io.acko.application.observer;

import org.jspecify.annotations.NullMarked;
