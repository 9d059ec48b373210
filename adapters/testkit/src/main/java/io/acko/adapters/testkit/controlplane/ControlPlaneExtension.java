package io.acko.adapters.testkit.controlplane;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Starts a control plane on first use: one for the JVM, and one for each exclusive test class. */
public final class ControlPlaneExtension
    implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback, ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(ControlPlaneExtension.class);

  /**
   * The shared control plane. It is not kept in JUnit's root store, which is closed after each
   * class if Surefire uses several JVMs. A local control plane stops in its shutdown hook, and K3s
   * through the reaper of Testcontainers.
   */
  private static final SharedControlPlane OF_THIS_JVM = new SharedControlPlane();

  @Override
  public void beforeAll(ExtensionContext context) {
    shared(context).require();
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    shared(context).require();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    shared(context).restore();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == ControlPlane.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return shared(context).require();
  }

  private static SharedControlPlane shared(ExtensionContext context) {
    WithControlPlane options = context.getRequiredTestClass().getAnnotation(WithControlPlane.class);
    if (options == null || !options.exclusive()) {
      return OF_THIS_JVM;
    }
    return context
        .getStore(NAMESPACE)
        .computeIfAbsent(
            SharedControlPlane.class, key -> new SharedControlPlane(), SharedControlPlane.class);
  }
}
