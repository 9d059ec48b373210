package io.acko.adapters.simulation.scenario.seedrun;

import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs every test of this module on a virtual thread. A simulation hands over to the thread of a
 * reconcile at each request, which from a platform thread costs two context switches.
 */
public final class VirtualThreadExtension implements InvocationInterceptor {
  @Override
  public void interceptTestMethod(
      Invocation<@Nullable Void> test,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    run(test);
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<@Nullable Void> test,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    run(test);
  }

  private static void run(Invocation<@Nullable Void> test) throws Throwable {
    AtomicReference<Throwable> failure = new AtomicReference<>();
    Thread.startVirtualThread(
            () -> {
              try {
                test.proceed();
              } catch (Throwable thrown) {
                failure.set(thrown);
              }
            })
        .join();
    Throwable thrown = failure.get();
    if (thrown != null) {
      throw thrown;
    }
  }
}
