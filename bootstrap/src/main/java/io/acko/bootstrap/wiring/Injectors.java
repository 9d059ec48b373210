package io.acko.bootstrap.wiring;

import com.google.inject.Guice;
import com.google.inject.Module;
import com.google.inject.Stage;

/** Creates Guice injectors. No other class uses one. */
public final class Injectors {
  private static final Module STRICT =
      binder -> {
        binder.requireExplicitBindings();
        binder.requireAtInjectOnConstructors();
        binder.requireExactBindingAnnotations();
        binder.disableCircularProxies();
      };

  private Injectors() {}

  /** Creates an injector for a module and returns one object from it. */
  public static <T> T wire(Module module, Class<T> type) {
    return Guice.createInjector(Stage.PRODUCTION, STRICT, module).getInstance(type);
  }
}
