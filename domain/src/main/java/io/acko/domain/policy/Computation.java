package io.acko.domain.policy;

import io.acko.domain.admission.ValidatedSpec;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ExpectedConfig;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.ConfigMapManifest;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.PreflightPodManifest;
import io.acko.domain.manifest.PreflightPods;
import io.acko.domain.manifest.ServiceManifests;
import io.acko.domain.manifest.StatefulSetManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.VolumeInitMarker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * An expensive pure function together with all of its arguments. Two equal computations have equal
 * results, so {@link ComputationCache} can reuse the result of the previous reconcile.
 *
 * <p>Pass a resource as {@link ClusterResource#withoutObservedState}. Otherwise every status write
 * would change the argument, and the result would never be reused.
 */
public sealed interface Computation<T> {
  T compute();

  /** Validates the spec. */
  record Validation(ClusterResource resource, Set<Integer> unusedRacks)
      implements Computation<ValidatedSpec> {
    @Override
    public ValidatedSpec compute() {
      return ValidatedSpec.of(resource, unusedRacks);
    }
  }

  /** Renders the {@code aerospike.conf} of a rack and builds its ConfigMap. */
  record ConfigMap(
      ClusterResource owner,
      Rack rack,
      List<String> existingPods,
      SortedMap<String, Integer> deferredFactors,
      JsonObject statusBackup,
      JsonObject startupFiles)
      implements Computation<Manifest> {
    public ConfigMap {
      existingPods = List.copyOf(existingPods);
      deferredFactors = ImmutableSortedMap.copyOf(deferredFactors);
    }

    @Override
    public Manifest compute() {
      String conf =
          ServerConfig.of(owner.spec(), rack)
              .withFactors(deferredFactors)
              .render(owner.names(), owner.spec(), existingPods);
      return ConfigMapManifest.of(owner, rack, conf, statusBackup, startupFiles);
    }
  }

  /** Builds the StatefulSet of a rack. */
  record StatefulSet(
      ClusterResource owner,
      Rack rack,
      int replicas,
      JsonObject annotations,
      Optional<VolumeInitMarker> mark,
      DefaultSecurityContext security,
      JsonArray claimTemplates,
      String agentImage,
      Optional<JsonObject> keptTemplate)
      implements Computation<Manifest> {
    @Override
    public Manifest compute() {
      return StatefulSetManifest.of(
          owner,
          rack,
          replicas,
          annotations,
          mark,
          security,
          claimTemplates,
          agentImage,
          keptTemplate);
    }
  }

  /** Builds the preflight pod of a rack. */
  record PreflightPod(
      ClusterResource owner,
      Rack rack,
      DefaultSecurityContext security,
      Map<String, String> labels,
      String agentImage)
      implements Computation<PreflightPods> {
    @Override
    public PreflightPods compute() {
      return PreflightPodManifest.of(owner, rack, security, labels, agentImage);
    }
  }

  /** Builds the headless Service. */
  record HeadlessService(ClusterResource owner) implements Computation<Manifest> {
    @Override
    public Manifest compute() {
      return ServiceManifests.headless(owner);
    }
  }

  /** Parses the replication factors from the data of a ConfigMap. */
  record FactorsInFile(JsonObject data) implements Computation<ReplicationFactors> {
    @Override
    public ReplicationFactors compute() {
      return ReplicationFactors.inFile(data);
    }
  }

  /** Parses an {@code aerospike.conf}; the result is empty if it is malformed. */
  record ParsedFile(String text) implements Computation<Optional<ConfFile>> {
    @Override
    public Optional<ConfFile> compute() {
      return ConfParser.parse(text).known();
    }
  }

  /** Derives the parameter values that the servers of a rack should report. */
  record ExpectedValues(ClusterSpec spec, Rack rack, ObjectNames names)
      implements Computation<ExpectedConfig> {
    @Override
    public ExpectedConfig compute() {
      return ServerConfig.of(spec, rack).expected(names, spec);
    }
  }
}
