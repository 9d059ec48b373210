package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/** What happens to a cluster as a whole; nothing unless it is asked for. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record LifecycleSpec(
    @JsonPropertyDescription(
            "Whether the cluster is kept from being deleted: the webhook refuses it, and where"
                + " there is none the pods and claims stay until this is false. Default false.")
        @Nullable Boolean deletionProtection,
    @JsonPropertyDescription(
            "Whether a roll stops after its first pod until it is released by the annotation that"
                + " the condition DisruptionBlocked names. Broken pods are repaired all the same, and"
                + " what running servers take without a restart is told to all. Default false.")
        @Nullable Boolean canary,
    @JsonPropertyDescription(
            "Whether the cluster sleeps: all pods stop together, claims and Services stay, and it"
                + " wakes with its data, in the size it had, once this is false. Refused where a"
                + " namespace would lose records, unless acko.io/allow-data-loss names it."
                + " Default false.")
        @Nullable Boolean hibernated) {}
