package io.acko.domain.aerospike.info;

import io.acko.domain.api.Provisional;
import io.acko.domain.status.Truncation;
import java.util.List;

/** A command that changes the state of a running server, until the server restarts. */
@Provisional
public sealed interface AdminCommand {

  /**
   * Makes an Aerospike node leave its cluster and rejoin it within two seconds. The node keeps its
   * records and its partition map meanwhile, and no setting changes (server 8.1.2).
   */
  static AdminCommand resetHeartbeat() {
    return new SetConfig(
        SetConfigCommand.of(new GetConfigContext.Network(), "heartbeat.protocol", "reset"));
  }

  /**
   * Changes one parameter or log level ({@code set-config}, {@code log-set}). The server responds
   * {@code ok} to some invalid values and treats them as 0.
   */
  record SetConfig(SetConfigCommand change) implements AdminCommand {}

  /**
   * Sets {@code min-cluster-size}. An Aerospike node in a cluster refuses a value above the
   * cluster's size. A node outside a cluster accepts any value (server 8.1.2).
   */
  static AdminCommand setMinClusterSize(int size) {
    return new SetConfig(
        SetConfigCommand.of(new GetConfigContext.Service(), "min-cluster-size", size));
  }

  /**
   * Like {@link #setMinClusterSize}, for a value that the operator derives from the current cluster
   * members. The members can change before the command arrives, so a refusal does not fail the
   * reconcile.
   */
  record CorrectMinClusterSize(int size) implements AdminCommand {}

  /**
   * Removes heartbeat seeds ({@code tip-clear}), so that the server stops contacting a removed
   * node. If one address is not a seed, the command fails but still removes the others.
   */
  record TipClear(List<HostAndPort> seeds) implements AdminCommand {
    public TipClear {
      seeds = List.copyOf(seeds);
    }
  }

  /** Clears the list of former cluster members ({@code services-alumni-reset}). */
  record AlumniReset() implements AdminCommand {}

  /**
   * Rebalances the cluster under a new cluster key ({@code recluster}). It is sent to all Aerospike
   * nodes: the principal runs it, and the others respond {@link InfoErrorCode#NOT_PRINCIPAL}.
   */
  record Recluster() implements AdminCommand {}

  /**
   * Resets the record eviction threshold of a namespace in the whole cluster. The threshold is the
   * expiration time up to which records were last evicted. Unlike the effect of the other commands,
   * the reset remains after a restart.
   */
  record EvictionReset(String namespace) implements AdminCommand {}

  /**
   * Removes a truncation from the system metadata of the whole cluster, so that the servers accept
   * it again. It brings no record back.
   */
  record UndoTruncation(Truncation truncation) implements AdminCommand {}

  /**
   * Removes the records that are older than the truncation, permanently and in the whole cluster.
   */
  record Truncate(Truncation truncation) implements AdminCommand {}

  /** Removes all records of a namespace, permanently and in the whole cluster. */
  record DiscardNamespace(String namespace) implements AdminCommand {}

  /** Returns the info command to send. */
  default InfoCommand<OkResponse> command() {
    return switch (this) {
      case SetConfig(SetConfigCommand change) -> InfoCommands.change(change);
      case TipClear(List<HostAndPort> seeds) -> InfoCommands.tipClear(seeds);
      case AlumniReset _ -> InfoCommands.SERVICES_ALUMNI_RESET;
      case EvictionReset(String namespace) ->
          new InfoCommand<>(
              InfoText.of("eviction-reset:namespace=%s", namespace), InfoValueParser::ok);
      case CorrectMinClusterSize(int size) -> setMinClusterSize(size).command();
      case UndoTruncation(Truncation one) -> TruncationCommands.undo(one);
      case Truncate(Truncation one) -> TruncationCommands.apply(one);
      case DiscardNamespace(String namespace) ->
          new InfoCommand<>(
              InfoText.of("truncate-namespace:namespace=%s", namespace), InfoValueParser::ok);
      case Recluster _ -> InfoCommands.RECLUSTER;
    };
  }
}
