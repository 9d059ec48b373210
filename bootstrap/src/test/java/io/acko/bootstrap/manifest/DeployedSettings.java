package io.acko.bootstrap.manifest;

import io.acko.bootstrap.config.Setting;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the operator settings from a Deployment's environment variables. */
public final class DeployedSettings {
  private DeployedSettings() {}

  public static Map<Setting, String> of(List<HasMetadata> objects, Map<Setting, String> besides) {
    Map<String, String> environment = environment(objects);
    Map<Setting, String> given = new EnumMap<>(Setting.class);
    for (Setting setting : Setting.values()) {
      if (environment.containsKey(setting.variable())) {
        given.put(setting, environment.get(setting.variable()));
      }
    }
    given.putAll(besides);
    return given;
  }

  public static Deployment deployment(List<HasMetadata> objects) {
    return objects.stream()
        .filter(Deployment.class::isInstance)
        .map(Deployment.class::cast)
        .findFirst()
        .orElseThrow();
  }

  static Container container(List<HasMetadata> objects) {
    return deployment(objects).getSpec().getTemplate().getSpec().getContainers().getFirst();
  }

  static Map<String, String> environment(List<HasMetadata> objects) {
    return container(objects).getEnv().stream()
        .collect(Collectors.toMap(EnvVar::getName, variable -> value(variable, objects)));
  }

  /** Resolves a reference to an annotation of the pod, as the kubelet does. */
  private static String value(EnvVar variable, List<HasMetadata> objects) {
    if (variable.getValueFrom() == null) {
      return variable.getValue();
    }
    String annotation = variable.getValueFrom().getFieldRef().getFieldPath().split("'", -1)[1];
    return deployment(objects)
        .getSpec()
        .getTemplate()
        .getMetadata()
        .getAnnotations()
        .get(annotation);
  }
}
