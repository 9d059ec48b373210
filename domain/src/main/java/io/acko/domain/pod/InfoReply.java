package io.acko.domain.pod;

import io.acko.domain.aerospike.info.InfoFields;
import java.util.Optional;

/** What a pod gets back for one info command. */
public sealed interface InfoReply {
  /** The response without the command and the line ending. It can be the text of an error. */
  record Response(String value) implements InfoReply {}

  /** No response has arrived in time. */
  record Silence() implements InfoReply {}

  /** The connection is closed, or was never open. */
  record Closed() implements InfoReply {}

  default Optional<String> text() {
    return this instanceof Response(String value) ? Optional.of(value) : Optional.empty();
  }

  /** Returns the response if it consists of {@code key=value} pairs between semicolons. */
  default Optional<InfoFields> fields() {
    return text().flatMap(value -> InfoFields.read(value, ';').known());
  }

  /** Returns the response to {@code cluster-stable} if it is the key of a formed cluster. */
  default Optional<String> clusterKey() {
    return text().filter(ClusterKeys::isFormed);
  }
}
