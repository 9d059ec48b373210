package io.acko.adapters.wiring;

import com.google.inject.Binder;
import com.google.inject.Binding;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Module;
import com.google.inject.Singleton;
import com.google.inject.Stage;
import com.google.inject.binder.LinkedBindingBuilder;
import com.google.inject.spi.ConstructorBinding;
import com.google.inject.spi.Element;
import com.google.inject.spi.Elements;
import com.google.inject.spi.InstanceBinding;
import com.google.inject.spi.LinkedKeyBinding;
import com.google.inject.spi.ProviderInstanceBinding;
import com.google.inject.util.Modules;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Creates Guice injectors. No other class uses an injector. */
public final class Injectors {
  /** Guice 7 cannot read line numbers from Java 25 classes, and logs a stack trace about that. */
  private static final Logger LINE_NUMBERS =
      Logger.getLogger("com.google.inject.internal.util.LineNumbers");

  private static final Module STRICT =
      binder -> {
        binder.requireExplicitBindings();
        binder.requireAtInjectOnConstructors();
        binder.requireExactBindingAnnotations();
        binder.disableCircularProxies();
      };

  static {
    LINE_NUMBERS.setLevel(Level.OFF);
    // By default Guice defines classes with sun.misc.Unsafe, which causes a JVM warning. CHILD
    // makes Guice use a child class loader instead. The property also affects other injectors in
    // this JVM, and with this value they can still use method interception.
    System.getProperties().putIfAbsent("guice_custom_class_loading", "CHILD");
  }

  private Injectors() {}

  /** Creates an injector for a module and returns one object from it. */
  public static <T> T wire(Module module, Class<T> type) {
    return wire(module, List.of(), type);
  }

  /**
   * Like {@link #wire(Module, Class)}, but the bindings of a user's modules replace those of the
   * module. The built-in adapter of each port stays available as {@link BuiltIn}.
   *
   * @throws com.google.inject.CreationException if a user's binding replaces something other than a
   *     port, or would have no effect
   */
  public static <T> T wire(Module module, List<Module> overrides, Class<T> type) {
    if (overrides.isEmpty()) {
      return Guice.createInjector(Stage.PRODUCTION, STRICT, module).getInstance(type);
    }
    List<Element> own = Elements.getElements(Stage.PRODUCTION, module);
    List<Element> users = Elements.getElements(Stage.PRODUCTION, overrides);
    OverrideCheck check = new OverrideCheck(own, users);
    check.requireReplaceable();
    Module builtIn =
        binder ->
            bindings(own)
                .filter(binding -> OverrideCheck.isPort(binding.getKey()))
                .forEach(binding -> bindAsBuiltIn(binder, binding, check));
    // STRICT is left out here, because a user's modules may rely on Guice's defaults, such as just-
    // in-time bindings.
    Injector injector =
        Guice.createInjector(
            Stage.PRODUCTION,
            Binder::disableCircularProxies,
            Modules.override(Elements.getModule(own), builtIn).with(Elements.getModule(users)));
    check.requireInjected(injector.getAllBindings());
    return injector.getInstance(type);
  }

  private static Stream<Binding<?>> bindings(List<Element> elements) {
    return elements.stream().filter(Binding.class::isInstance).map(element -> (Binding<?>) element);
  }

  @SuppressWarnings("unchecked") // The constructor of a binding creates the type of its key.
  private static <T> void bindAsBuiltIn(Binder binder, Binding<T> binding, OverrideCheck check) {
    LinkedBindingBuilder<T> builtIn =
        binder.withSource(binding.getSource()).bind(binding.getKey().withAnnotation(BuiltIn.class));
    if (!check.isReplaced(binding.getKey())) {
      builtIn.to(binding.getKey());
      return;
    }
    switch (binding) {
      case InstanceBinding<T> instance -> builtIn.toInstance(instance.getInstance());
      case LinkedKeyBinding<T> link -> builtIn.to(link.getLinkedKey());
      case ProviderInstanceBinding<T> provider ->
          builtIn.toProvider(provider.getUserSuppliedProvider()).in(Singleton.class);
      case ConstructorBinding<T> constructor ->
          builtIn
              .toConstructor((Constructor<T>) constructor.getConstructor().getMember())
              .in(Singleton.class);
      default -> {} // No port is bound in another way.
    }
  }
}
