package io.acko.application.plan;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The configuration change for the pods of one rack that currently run the same configuration.
 *
 * @param running their configuration and its difference from the desired one; empty if it matches
 *     neither the stored spec nor the last applied spec
 */
public record ConfigChangeImpact(int rack, List<String> pods, Optional<Running> running) {
  public ConfigChangeImpact {
    pods = List.copyOf(pods);
  }

  /** A running configuration and the changes that lead to the desired one. */
  public record Running(ServerConfig config, ConfigChangeSet change) {}

  /** Returns the changes, if the running configuration is known. */
  public Optional<ConfigChangeSet> change() {
    return running.map(Running::change);
  }

  /** Groups the pods that do not run the desired configuration by rack and configuration hash. */
  public static List<ConfigChangeImpact> of(
      ClusterResource stored, ClusterSpec desired, List<ObservedPod> pods) {
    List<ConfigChangeImpact> all = new ArrayList<>();
    for (Rack rack : desired.racks()) {
      ServerConfig next = ServerConfig.of(desired, rack);
      TreeMap<String, List<String>> byHash = new TreeMap<>();
      pods.stream()
          .filter(
              pod -> pod.rack() == rack.id() && !pod.revision().configHash().equals(next.hash()))
          .forEach(
              pod ->
                  byHash
                      .computeIfAbsent(pod.revision().configHash(), _ -> new ArrayList<>())
                      .add(pod.name()));
      byHash.forEach(
          (hash, names) ->
              all.add(
                  new ConfigChangeImpact(
                      rack.id(),
                      names,
                      find(stored, rack.id(), hash)
                          .map(
                              now ->
                                  new Running(now, now.changeTo(next, stored.names(), desired))))));
    }
    return all;
  }

  private static Optional<ServerConfig> find(ClusterResource stored, int rack, String hash) {
    List<ClusterSpec> known = new ArrayList<>(List.of(stored.spec()));
    stored.appliedSpec().ifPresent(known::add);
    return known.stream()
        .flatMap(spec -> spec.rack(rack).stream().map(one -> ServerConfig.of(spec, one)))
        .filter(config -> config.hash().equals(hash))
        .findFirst();
  }
}
