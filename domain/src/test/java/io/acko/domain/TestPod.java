package io.acko.domain;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedPod.Containers;
import io.acko.domain.observation.ObservedPod.Network;
import io.acko.domain.observation.ObservedPod.Readiness;
import io.acko.domain.observation.ObservedPod.Revision;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.observation.PodSize;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds an {@link ObservedPod} for tests. */
public final class TestPod {
  private final String name;
  private Uid uid;
  private ResourceVersion version;
  private int rack;
  private boolean terminating;
  private boolean forceDeleted;
  private Revision revision;
  private Network network;
  private Containers containers;
  private Readiness readiness;
  private Optional<ObservedVolumeInit> volumes;
  private Optional<ObservedRefill> refill;
  private Optional<Duration> migrationHold;
  private Optional<Instant> creationTime;
  private PodSize size;

  private TestPod(ObservedPod pod) {
    name = pod.name();
    uid = pod.uid();
    version = pod.version();
    rack = pod.rack();
    terminating = pod.terminating();
    forceDeleted = pod.forceDeleted();
    revision = pod.revision();
    network = pod.network();
    containers = pod.containers();
    readiness = pod.readiness();
    volumes = pod.volumes();
    refill = pod.refill();
    migrationHold = pod.migrationHold();
    creationTime = pod.creationTime();
    size = pod.size();
  }

  /** Starts with a copy of a pod. */
  public static TestPod from(ObservedPod pod) {
    return new TestPod(pod);
  }

  /** Starts with a ready pod in rack 0. */
  public static TestPod named(String name) {
    Optional<String> none = Optional.empty();
    return from(
        new ObservedPod(
            name,
            new Uid("uid-" + name),
            new ResourceVersion("150"),
            0,
            false,
            false,
            new Revision(none, "", "", "", "", "", "", List.of()),
            new Network(
                none,
                Optional.of("10.0.0.1"),
                Optional.of("192.168.0.1"),
                3000,
                Optional.empty(),
                false,
                none),
            new Containers(
                ServerContainerState.READY,
                Optional.empty(),
                none,
                Optional.empty(),
                /* reportedMissingData= */ false,
                /* hasSurplusScript= */ true,
                /* awaitsResponse= */ true,
                /* hasRoomForAgent= */ true,
                /* restarts= */ 0),
            new Readiness(true, Optional.empty(), false, false, false, false),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            PodSize.UNKNOWN));
  }

  public TestPod uid(Uid value) {
    uid = value;
    return this;
  }

  public TestPod version(ResourceVersion value) {
    version = value;
    return this;
  }

  public TestPod rack(int value) {
    rack = value;
    return this;
  }

  public TestPod terminating(boolean value) {
    terminating = value;
    return this;
  }

  public TestPod forceDeleted(boolean value) {
    forceDeleted = value;
    return this;
  }

  public TestPod revision(String id, String image, String configHash, String podSpecHash) {
    revision =
        new Revision(
            Optional.of(id), image, configHash, podSpecHash, "", "", "", revision.serverMounts());
    return this;
  }

  public TestPod mounts(List<ObservedPod.Mount> mounts) {
    revision =
        new Revision(
            revision.name(),
            revision.image(),
            revision.configHash(),
            revision.podSpecHash(),
            revision.templateHash(),
            revision.blockedNodes(),
            revision.customMetadata(),
            mounts);
    return this;
  }

  public TestPod podSpecHash(String hash) {
    revision =
        new Revision(
            revision.name(),
            revision.image(),
            revision.configHash(),
            hash,
            revision.templateHash(),
            revision.blockedNodes(),
            revision.customMetadata(),
            revision.serverMounts());
    return this;
  }

  public TestPod templateHash(String hash) {
    revision =
        new Revision(
            revision.name(),
            revision.image(),
            revision.configHash(),
            revision.podSpecHash(),
            hash,
            revision.blockedNodes(),
            revision.customMetadata(),
            revision.serverMounts());
    return this;
  }

  public TestPod network(Network value) {
    network = value;
    return this;
  }

  public TestPod containers(Containers value) {
    containers = value;
    return this;
  }

  public TestPod readiness(Readiness value) {
    readiness = value;
    return this;
  }

  /** Sets whether the running server container, and so the pod, is ready. */
  public TestPod ready(boolean ready) {
    containers =
        new Containers(
            ready ? ServerContainerState.READY : ServerContainerState.RUNNING,
            containers.problem(),
            containers.containerRunId(),
            containers.appliedSettings(),
            containers.reportedMissingData(),
            containers.hasSurplusScript(),
            containers.awaitsResponse(),
            containers.hasRoomForAgent(),
            containers.restarts());
    readiness =
        new Readiness(
            ready,
            ready ? Optional.empty() : Optional.of(Clusters.NOON),
            readiness.hasGate(),
            readiness.gateSatisfied(),
            readiness.gateOpen(),
            readiness.evicted());
    return this;
  }

  public TestPod volumes(Optional<ObservedVolumeInit> value) {
    volumes = value;
    return this;
  }

  public TestPod refill(Optional<ObservedRefill> value) {
    refill = value;
    return this;
  }

  public TestPod migrationHold(Optional<Duration> value) {
    migrationHold = value;
    return this;
  }

  public TestPod creationTime(Optional<Instant> value) {
    creationTime = value;
    return this;
  }

  public TestPod size(PodSize value) {
    size = value;
    return this;
  }

  public ObservedPod build() {
    return new ObservedPod(
        name,
        uid,
        version,
        rack,
        terminating,
        forceDeleted,
        revision,
        network,
        containers,
        readiness,
        volumes,
        refill,
        migrationHold,
        creationTime,
        Map.of(),
        size);
  }
}
