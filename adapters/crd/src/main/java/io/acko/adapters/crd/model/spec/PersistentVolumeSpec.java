package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The PVC template of a volume. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record PersistentVolumeSpec(
    @JsonPropertyDescription("StorageClass name. Defaults to the default StorageClass. Immutable.")
        @Nullable String storageClass,
    @JsonPropertyDescription(
            "Filesystem for a mounted volume, or Block for a raw device. Immutable.")
        @Default("Filesystem")
        @SchemaFrom(type = SchemaEnums.VolumeMode.class)
        @Nullable String volumeMode,
    @JsonPropertyDescription(
            "Requested size, for example 10Gi. An increase expands every PVC if the "
                + "StorageClass allows it. After a decrease, a PVC keeps its capacity.")
        @Required
        @Nullable String size,
    @JsonPropertyDescription("Access modes. Defaults to ReadWriteOnce. Immutable.")
        @Nullable List<String> accessModes,
    @JsonPropertyDescription("Label selector for the PersistentVolumes to bind. Immutable.")
        @SchemaFrom(type = io.fabric8.kubernetes.api.model.LabelSelector.class)
        @Nullable JsonNode selector,
    @JsonPropertyDescription(
            "Additional labels and annotations for the PVC. The operator's own take "
                + "precedence.")
        @Nullable MetadataSpec metadata) {}
