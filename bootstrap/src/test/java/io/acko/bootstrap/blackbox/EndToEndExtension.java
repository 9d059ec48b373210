package io.acko.bootstrap.blackbox;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Installs the operator once per run, and saves the objects and logs of a failed test. */
final class EndToEndExtension implements ParameterResolver, AfterEachCallback {
  private static final ExtensionContext.Namespace STORE =
      ExtensionContext.Namespace.create(EndToEndExtension.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == ClusterUnderTest.class || type == Installation.class;
  }

  /** JUnit closes the values of a store when its context ends. */
  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Installation installation = installation(context);
    if (parameter.getParameter().getType() == Installation.class) {
      return installation;
    }
    return context
        .getStore(STORE)
        .computeIfAbsent(
            ClusterUnderTest.class,
            _ -> new ClusterUnderTest(installation),
            ClusterUnderTest.class);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    ClusterUnderTest cluster =
        context.getStore(STORE).get(ClusterUnderTest.class, ClusterUnderTest.class);
    if (cluster != null && context.getExecutionException().isPresent()) {
      installation(context)
          .saveReport(context.getRequiredTestMethod().getName(), cluster.namespace());
    }
  }

  private static Installation installation(ExtensionContext context) {
    return context
        .getRoot()
        .getStore(STORE)
        .computeIfAbsent(Installation.class, _ -> new Installation(), Installation.class);
  }
}
