package io.acko.adapters.simulation.api;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Implements {@link SimulationTest}. */
final class SimulationExtension implements AfterEachCallback {
  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    Optional<Throwable> failure = context.getExecutionException();
    for (SimulatedCluster cluster : clusters(context)) {
      failure.ifPresentOrElse(cluster::explain, cluster::verify);
    }
  }

  private static List<SimulatedCluster> clusters(ExtensionContext context) throws Exception {
    List<SimulatedCluster> clusters = new ArrayList<>();
    boolean hasField = false;
    for (Object test : context.getRequiredTestInstances().getAllInstances()) {
      for (Field field : fields(test.getClass())) {
        hasField = true;
        if (ReflectionSupport.tryToReadFieldValue(field, test).get()
            instanceof SimulatedCluster cluster) {
          clusters.add(cluster);
        }
      }
    }
    if (!hasField) {
      throw new ExtensionConfigurationException(
          "@SimulationTest found no field of type SimulatedCluster. Keep the cluster in a field, or use SimulatedCluster.run.");
    }
    return clusters;
  }

  private static List<Field> fields(Class<?> type) {
    return ReflectionSupport.findFields(
        type,
        field -> SimulatedCluster.class.isAssignableFrom(field.getType()),
        HierarchyTraversalMode.TOP_DOWN);
  }
}
