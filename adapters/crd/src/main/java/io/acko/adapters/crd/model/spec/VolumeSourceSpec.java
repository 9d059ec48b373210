package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.HostPathVolumeSource;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The source of a volume. Exactly one field is set. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record VolumeSourceSpec(
    @JsonPropertyDescription(
            "A PVC for each pod, which is kept when the pod restarts. Cannot be added or "
                + "removed after the StatefulSet is created.")
        @Nullable PersistentVolumeSpec persistentVolume,
    @JsonPropertyDescription("Temporary storage that is deleted with the pod.")
        @SchemaFrom(type = EmptyDirVolumeSource.class)
        @Nullable JsonNode emptyDir,
    @JsonPropertyDescription("Contents of a Secret.") @SchemaFrom(type = SecretVolumeSource.class)
        @Nullable JsonNode secret,
    @JsonPropertyDescription("Contents of a ConfigMap.")
        @SchemaFrom(type = ConfigMapVolumeSource.class)
        @Nullable JsonNode configMap,
    @JsonPropertyDescription("A directory on the Kubernetes node. Not recommended for production.")
        @SchemaFrom(type = HostPathVolumeSource.class)
        @Nullable JsonNode hostPath) {}
