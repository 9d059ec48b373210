package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The volumes of a pod and their policies. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record StorageSpec(
    @JsonPropertyDescription("Volumes of each pod.") @Nullable List<VolumeSpec> volumes,
    @JsonPropertyDescription("Number of volumes per pod to initialize or wipe in parallel.")
        @SchemaFrom(type = Integer.class)
        @Default("1")
        @Min(1)
        @Nullable Long cleanupThreads,
    @JsonPropertyDescription("Default policy for persistent volumes in Filesystem mode.")
        @Nullable VolumePolicySpec filesystemVolumePolicy,
    @JsonPropertyDescription("Default policy for persistent volumes in Block mode.")
        @Nullable VolumePolicySpec blockVolumePolicy,
    @JsonPropertyDescription(
            "Names of StorageClasses whose volumes are local to one Kubernetes node.")
        @Nullable List<String> localStorageClasses,
    @JsonPropertyDescription(
            "Delete a pod's PVCs of localStorageClasses when the operator restarts it, so"
                + " that it can move to another Kubernetes node. Their data is lost and is "
                + "restored from the other replicas. Has no effect in a rack's storage.")
        @Nullable Boolean deleteLocalStorageOnRestart) {}
