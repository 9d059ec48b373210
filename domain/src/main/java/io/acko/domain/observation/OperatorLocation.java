package io.acko.domain.observation;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the operator runs, so that a network policy can admit it.
 *
 * @param namespace the Kubernetes namespace of the operator
 * @param addresses the IPv4 addresses from which the operator connects to the pods of one cluster,
 *     sorted. There are none on the pod network, where the namespace identifies the operator
 */
public record OperatorLocation(String namespace, Network network, List<String> addresses) {
  private static final String NAMESPACE = PersistedKey.OPERATOR_NAMESPACE.key();
  private static final String NETWORK = PersistedKey.OPERATOR_NETWORK.key();

  /** The network of the operator's process. */
  public enum Network implements ApiEnum {
    POD("pod"),
    HOST("host"),
    /** The operator does not run in the Kubernetes cluster that it manages. */
    OUTSIDE("outside");

    private final String text;

    Network(String text) {
      this.text = text;
    }

    @Override
    public String text() {
      return text;
    }
  }

  public OperatorLocation {
    addresses = addresses.stream().distinct().sorted().toList();
  }

  /** Returns the location of an operator on the pod network. */
  public static OperatorLocation inPod(String namespace) {
    return new OperatorLocation(namespace, Network.POD, List.of());
  }

  /**
   * Returns the location that a network policy admits. The CLI uses it to plan the same policy as
   * the operator. Without a record, the location of a default installation is assumed.
   */
  public static OperatorLocation recordedIn(Optional<ObservedObject> policy) {
    String namespace = policy.flatMap(one -> one.annotation(NAMESPACE)).orElse("acko-system");
    List<String> words =
        List.of(policy.flatMap(one -> one.annotation(NETWORK)).orElse("").split(" ", -1));
    return ApiEnum.parse(Network.values(), words.getFirst())
        .map(network -> new OperatorLocation(namespace, network, words.subList(1, words.size())))
        .orElse(inPod(namespace));
  }

  /** Returns the annotations that {@link #recordedIn} reads. */
  public JsonObject annotations() {
    String words =
        Stream.concat(Stream.of(network.text()), addresses.stream())
            .collect(Collectors.joining(" "));
    return JsonObject.build()
        .put(NAMESPACE, namespace)
        .putText(NETWORK, Optional.of(words).filter(_ -> network != Network.POD))
        .build();
  }
}
