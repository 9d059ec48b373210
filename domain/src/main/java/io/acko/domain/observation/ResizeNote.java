package io.acko.domain.observation;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Timestamps;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The annotation of a pod whose resize the operator has begun and not yet seen confirmed. It is
 * written before the request, so a pod without it has the resources of its pod spec hash.
 *
 * @param podSpecHash the hash that the pod gets once the kubelet has confirmed the resize
 * @param since when the operator began the present attempt
 * @param attempt counted from 1
 * @param touched the amounts of this resize and of unfinished earlier ones, by container
 * @param refusal the API server's response, if it has rejected the resize
 */
public record ResizeNote(
    String podSpecHash,
    Instant since,
    int attempt,
    Map<String, ContainerSize> touched,
    Optional<String> refusal) {
  public static final String ANNOTATION = PersistedKey.RESIZE.key();

  public ResizeNote {
    touched = ImmutableSortedMap.copyOf(new TreeMap<>(touched));
  }

  /** Reads the annotation. A damaged text belongs to no spec, so the resize begins again. */
  public static ResizeNote read(String text) {
    JsonObject fields = JsonParser.parse(text).map(JsonValue::asMap).orElse(JsonObject.EMPTY);
    return new ResizeNote(
        fields.text("podSpecHash").orElse(""),
        fields.text("since").flatMap(Timestamps::parse).orElse(Instant.EPOCH),
        fields.integer("attempt").orElse(1),
        ContainerSize.fromJson(fields.map("touched")),
        fields.text("refusal"));
  }

  public ResizeNote refused(String response) {
    return new ResizeNote(podSpecHash, since, attempt, touched, Optional.of(response));
  }

  public String text() {
    return JsonPrinter.print(
        JsonObject.build()
            .put("podSpecHash", podSpecHash)
            .put("since", since.toString())
            .put("attempt", attempt)
            .put("touched", ContainerSize.toJson(touched))
            .putText("refusal", refusal)
            .build());
  }
}
