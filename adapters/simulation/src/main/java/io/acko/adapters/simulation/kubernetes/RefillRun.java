package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.StartupFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Simulates one run of the script of the {@link RefillContainer}. The script waits until the
 * operator authorizes the refill and the other Aerospike nodes confirm a stable cluster. Only then
 * does it empty the storage.
 */
final class RefillRun {
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(30);

  private final BiFunction<String, String, Optional<String>> info;

  /**
   * When all peers last reported the cluster key of the authorization, or else the start of the
   * run. {@link StartupFiles#REFILL_TIMEOUT} counts from this time.
   */
  private Instant validAt;

  /**
   * When all peers last responded, or the script last had no command. {@link #PEER_TIMEOUT} counts
   * from this time.
   */
  private Instant reachedAt;

  /**
   * Starts a run.
   *
   * @param info returns the response of the server at {@code HOST:PORT} to an info command
   */
  RefillRun(BiFunction<String, String, Optional<String>> info, Instant now) {
    this.info = info;
    this.validAt = now;
    this.reachedAt = now;
  }

  /**
   * Runs one iteration of the script's loop.
   *
   * @param due whether the pod's ConfigMap announces a refill, so that the script waits for a
   *     command
   * @return the termination message if the script exits; empty if it continues to wait
   */
  Optional<String> poll(RefillContainer container, boolean due, Instant now) {
    if (container.command().isEmpty()) {
      reachedAt = now;
      return due ? timeout(now) : Optional.of("no refill was due when the pod started");
    }
    // An authorization is: refill CLUSTER_KEY IGNORE_MIGRATIONS NAMESPACES PEER...
    List<String> words = container.words();
    if (!words.getFirst().equals(ObservedRefill.REFILL) || words.size() < 5) {
      return Optional.of("the operator did not authorize a refill");
    }
    return verify(words.get(1), words.get(2), words.subList(4, words.size()), now)
        .or(() -> timeout(now));
  }

  private Optional<String> verify(
      String key, String ignoreMigrations, List<String> peers, Instant now) {
    String query = "cluster-stable:size=" + peers.size() + ";ignore-migrations=" + ignoreMigrations;
    Optional<String> silent = Optional.empty();
    boolean changed = false;
    boolean migrating = false;
    for (String peer : peers) {
      Optional<String> statistics = info.apply(peer, "statistics");
      if (statistics.isEmpty()) {
        silent = Optional.of(peer);
      } else if (Integer.parseInt(field(statistics.get(), "cluster_size")) < peers.size()) {
        return Optional.of("another Aerospike node has left the cluster");
      } else {
        changed |= !field(statistics.get(), "cluster_key").equals(key);
        migrating |= !info.apply(peer, query).equals(Optional.of(key));
      }
    }
    if (silent.isPresent()) {
      return silent
          .filter(_ -> !now.isBefore(reachedAt.plus(PEER_TIMEOUT)))
          .map(peer -> peer + " did not respond to the pod");
    }
    reachedAt = now;
    validAt = changed ? validAt : now;
    return changed || migrating ? Optional.empty() : Optional.of(ObservedRefill.EMPTIED);
  }

  private Optional<String> timeout(Instant now) {
    return Optional.of("the pod received no valid authorization in time")
        .filter(_ -> !now.isBefore(validAt.plus(StartupFiles.REFILL_TIMEOUT)));
  }

  private static String field(String statistics, String name) {
    return Stream.of(statistics.split(";", -1))
        .filter(pair -> pair.startsWith(name + "="))
        .map(pair -> pair.substring(name.length() + 1))
        .findFirst()
        .orElseThrow();
  }
}
