package io.acko.domain.observation;

import io.acko.domain.aerospike.info.InfoCommands;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.aerospike.info.InfoResponses;
import io.acko.domain.aerospike.info.TruncationCommands;
import io.acko.domain.failure.Reading;
import io.acko.domain.status.Truncation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The truncations of one Aerospike namespace that one node knows. A server of Community Edition
 * ignores the stored truncations when it starts, and loads the truncated records from its files
 * again ({@code truncate_ce.c}, server 8.1.2).
 *
 * @param stored the truncations in the node's system metadata
 * @param inEffect the truncations that this server process has applied
 */
public record ObservedTruncations(List<Truncation> stored, List<Truncation> inEffect) {
  private static final String TIME = "truncate_lut";

  public ObservedTruncations {
    stored = List.copyOf(stored);
    inEffect = List.copyOf(inEffect);
  }

  /** Combines the responses of a node. The result is unknown if one of them is. */
  static Reading<ObservedTruncations> of(
      String namespace,
      InfoResponses first,
      InfoResponses second,
      Reading<List<InfoFields>> ofSets) {
    if (first.reading(TruncationCommands.STORED) instanceof Reading.Known(var stored)
        && second.reading(InfoCommands.namespace(namespace)) instanceof Reading.Known(var whole)
        && ofSets instanceof Reading.Known(var sets)) {
      List<Truncation> inEffect = new ArrayList<>();
      applied(namespace, "", whole).ifPresent(inEffect::add);
      for (InfoFields set : sets) {
        set.text("set")
            .known()
            .flatMap(name -> applied(namespace, name, set))
            .ifPresent(inEffect::add);
      }
      return new Reading.Known<>(
          new ObservedTruncations(
              stored.stream().filter(one -> one.namespace().equals(namespace)).toList(), inEffect));
    }
    return new Reading.Unknown<>("the node has not reported its truncations");
  }

  private static Optional<Truncation> applied(String namespace, String set, InfoFields statistics) {
    return statistics
        .count(TIME)
        .known()
        .filter(time -> time > 0)
        .map(time -> new Truncation(namespace, set, time));
  }
}
