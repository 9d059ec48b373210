package io.acko.adapters.testkit.controlplane;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Starts a control plane when a test first needs one. The tests of a JVM share one control plane,
 * but a class that sets {@link WithControlPlane#exclusive} gets its own.
 */
public final class ControlPlaneExtension
    implements BeforeAllCallback, BeforeEachCallback, AfterAllCallback, ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(ControlPlaneExtension.class);

  /**
   * The shared control plane. It is not kept in JUnit's root store, because that store is closed
   * after each test class if Surefire uses several JVMs.
   *
   * <p>When the JVM exits, a shutdown hook stops a local control plane, and Testcontainers removes
   * a K3s container.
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
