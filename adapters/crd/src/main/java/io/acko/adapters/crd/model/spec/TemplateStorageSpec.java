package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.kubernetes.api.model.VolumeResourceRequirements;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The data volume of a template, mounted at /opt/aerospike/data. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record TemplateStorageSpec(
    @JsonPropertyDescription("StorageClass name of the PVC.") @Nullable String storageClassName,
    @JsonPropertyDescription("Filesystem or Block. Defaults to Filesystem.")
        @Nullable String volumeMode,
    @JsonPropertyDescription("Access modes. Defaults to ReadWriteOnce.")
        @Nullable List<String> accessModes,
    @JsonPropertyDescription("Requested size. Defaults to 1Gi.")
        @SchemaFrom(type = VolumeResourceRequirements.class)
        @Nullable JsonNode resources,
    @JsonPropertyDescription(
            "Declares that the StorageClass must provide local volumes. The operator does"
                + " not verify this; admission returns a warning with what to check. Defaults "
                + "to false.")
        @Nullable Boolean localPVRequired) {}
