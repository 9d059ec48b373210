package io.acko.bootstrap.blackbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Installs the operator once per run, and saves the objects and logs of a failed test. */
final class EndToEndExtension implements ParameterResolver, AfterEachCallback {
  private static final ExtensionContext.Namespace STORE =
      ExtensionContext.Namespace.create(EndToEndExtension.class);
  private static final Path REPORTS = Path.of("target", "e2e");

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == ClusterUnderTest.class;
  }

  /** JUnit closes the values of a store when its context ends. */
  @Override
  public ClusterUnderTest resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Installation installation = installation(context);
    return context
        .getStore(STORE)
        .computeIfAbsent(
            ClusterUnderTest.class,
            _ -> new ClusterUnderTest(installation),
            ClusterUnderTest.class);
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    ClusterUnderTest cluster =
        context.getStore(STORE).get(ClusterUnderTest.class, ClusterUnderTest.class);
    if (cluster != null && context.getExecutionException().isPresent()) {
      Path file = REPORTS.resolve(context.getRequiredTestMethod().getName() + ".txt");
      Files.createDirectories(REPORTS);
      Files.writeString(file, installation(context).describe(cluster.namespace()));
      System.err.println("Objects and logs of the failed test: " + file.toAbsolutePath());
    }
  }

  private static Installation installation(ExtensionContext context) {
    return context
        .getRoot()
        .getStore(STORE)
        .computeIfAbsent(Installation.class, _ -> new Installation(), Installation.class);
  }
}
