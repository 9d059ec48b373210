package io.acko.adapters.wiring;

import com.google.inject.Binding;
import com.google.inject.CreationException;
import com.google.inject.Key;
import com.google.inject.spi.Dependency;
import com.google.inject.spi.Element;
import com.google.inject.spi.HasDependencies;
import com.google.inject.spi.InjectionRequest;
import com.google.inject.spi.Message;
import com.google.inject.spi.PrivateElements;
import com.google.inject.spi.ProviderLookup;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the Guice modules with which a user replaces adapters of the operator. A binding is
 * rejected if it would have no effect, or would replace something other than a port interface.
 * Guice itself does not report an unused binding.
 */
final class OverrideCheck {
  private static final String PORT_PACKAGES = "io.acko.application.port.";
  private static final Pattern OPERATOR_TYPE =
      Pattern.compile("io\\.acko\\.(domain|application|adapters)\\.");

  private final List<Element> users;
  private final Map<Key<?>, Object> userSources;
  private final Set<Key<?>> ownKeys;
  private final Set<Key<?>> calledPorts;

  /** Creates the check for the operator's bindings ({@code own}) and the user's ({@code users}). */
  OverrideCheck(List<Element> own, List<Element> users) {
    this.users = users;
    this.userSources = sources(users);
    this.ownKeys = sources(own).keySet();
    this.calledPorts =
        own.stream()
            .flatMap(OverrideCheck::dependencies)
            .filter(OverrideCheck::isPort)
            .collect(Collectors.toSet());
  }

  static boolean isPort(Key<?> key) {
    Class<?> type = key.getTypeLiteral().getRawType();
    return key.getAnnotationType() == null
        && type.isInterface()
        && !type.isMemberClass()
        && type.getName().startsWith(PORT_PACKAGES);
  }

  boolean isReplaced(Key<?> key) {
    return userSources.containsKey(key);
  }

  /** Fails unless everything that the modules replace is a port that this operator calls. */
  void requireReplaceable() {
    report(this::whyNotReplaceable);
  }

  private Optional<String> whyNotReplaceable(Key<?> key) {
    if (calledPorts.contains(key)) {
      return Optional.empty();
    }
    if (isPort(key)) {
      return Optional.of(
          "cannot be replaced here, because this operator would never call your adapter. Remove the binding.");
    }
    if (BuiltIn.class.equals(key.getAnnotationType())) {
      return Optional.of(
          "cannot be bound. Put @BuiltIn only on the parameter that receives the built-in adapter.");
    }
    if (ownKeys.contains(key)) {
      return Optional.of(
          "is a part of the operator that is not a port, so it cannot be replaced. Bind a port instead. If only your own classes need the binding, give it your own @Named annotation.");
    }
    return Optional.empty();
  }

  /**
   * Fails if a user's binding seems meant for the operator, but is never injected. Examples are a
   * binding of a use case, or of a subtype of a port.
   *
   * @param bindings all bindings of the injector, including the just-in-time bindings that Guice
   *     may have created for the user's classes
   */
  void requireInjected(Map<Key<?>, Binding<?>> bindings) {
    Deque<Key<?>> pending = new ArrayDeque<>(calledPorts);
    userSources.keySet().stream().filter(key -> !concernsOperator(key)).forEach(pending::add);
    users.stream()
        .filter(element -> !(element instanceof Binding<?>))
        .flatMap(OverrideCheck::dependencies)
        .forEach(pending::add);
    Set<Key<?>> injected = new HashSet<>();
    while (!pending.isEmpty()) {
      Key<?> key = pending.remove();
      if (injected.add(key)) {
        Stream.ofNullable(bindings.get(key))
            .flatMap(OverrideCheck::dependencies)
            .forEach(pending::add);
      }
    }
    report(
        key ->
            injected.contains(key)
                ? Optional.empty()
                : Optional.of(
                    "is bound, but nothing injects it. Bind the interface of a port itself, without an annotation, or remove the binding."));
  }

  private void report(Function<Key<?>, Optional<String>> problem) {
    List<Message> errors = new ArrayList<>();
    userSources.forEach(
        (key, source) ->
            problem
                .apply(key)
                .ifPresent(text -> errors.add(new Message(source, describe(key, text)))));
    if (!errors.isEmpty()) {
      throw new CreationException(errors);
    }
  }

  private String describe(Key<?> key, String problem) {
    String annotation =
        key.getAnnotationType() == null ? "" : "@" + key.getAnnotationType().getSimpleName() + " ";
    String ports =
        calledPorts.stream()
            .map(port -> port.getTypeLiteral().getRawType().getSimpleName())
            .sorted()
            .collect(Collectors.joining(", "));
    return "%s%s %s The ports that you can replace here are %s."
        .formatted(annotation, key.getTypeLiteral(), problem, ports);
  }

  /**
   * Returns whether a key names or extends a type of the operator. Type arguments count too, as in
   * a set of listeners.
   */
  private static boolean concernsOperator(Key<?> key) {
    return OPERATOR_TYPE.matcher(key.getTypeLiteral().toString()).find()
        || extendsOperatorType(key.getTypeLiteral().getRawType());
  }

  private static boolean extendsOperatorType(Class<?> type) {
    return OPERATOR_TYPE.matcher(type.getName()).lookingAt()
        || Stream.<Class<?>>concat(
                Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
            .anyMatch(OverrideCheck::extendsOperatorType);
  }

  /** Returns the bound keys, each with the place in the code that binds it. */
  private static Map<Key<?>, Object> sources(List<Element> elements) {
    Map<Key<?>, Object> sources = new LinkedHashMap<>();
    for (Element element : elements) {
      if (element instanceof Binding<?> binding) {
        sources.put(binding.getKey(), binding.getSource());
      } else if (element instanceof PrivateElements module) {
        module.getExposedKeys().forEach(key -> sources.put(key, module.getExposedSource(key)));
      }
    }
    return sources;
  }

  private static Stream<Key<?>> dependencies(Element element) {
    return switch (element) {
      case HasDependencies binding -> binding.getDependencies().stream().map(Dependency::getKey);
      case ProviderLookup<?> lookup -> Stream.of(lookup.getKey());
      case InjectionRequest<?> request ->
          Dependency.forInjectionPoints(request.getInjectionPoints()).stream()
              .map(Dependency::getKey);
      case PrivateElements module ->
          module.getElements().stream().flatMap(OverrideCheck::dependencies);
      default -> Stream.empty();
    };
  }
}
