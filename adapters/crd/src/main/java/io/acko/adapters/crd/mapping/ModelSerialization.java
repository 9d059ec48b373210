package io.acko.adapters.crd.mapping;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.model.jackson.Jackson2JdkTypesModule;
import tools.jackson.databind.json.JsonMapper;

/**
 * The serialization of the fabric8 client, without its search for model classes. That search loads
 * the classes of some 500 kinds, which stay in memory. Where the caller names no class, a kind that
 * is not registered is read as a {@code GenericKubernetesResource}.
 */
public class ModelSerialization extends KubernetesSerialization {
  public ModelSerialization() {
    // The mapper is that of the library's default constructor.
    super(
        JsonMapper.builderWithJackson2Defaults().addModule(new Jackson2JdkTypesModule()).build(),
        /* searchClassloaders= */ false);
  }
}
