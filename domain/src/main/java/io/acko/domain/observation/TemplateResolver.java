package io.acko.domain.observation;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.TemplateSnapshot;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Chooses the copy of the template that a pass works with.
 *
 * <p>A copy that was made once is used until somebody asks for another, by the annotation or by
 * another name: the edit of one template must not restart the pods of fifty clusters.
 *
 * @param spec the cluster's spec as it is written
 * @param kept the copy in its status
 * @param asked whether the resource bears the wish for a new copy
 */
public record TemplateResolver(JsonObject spec, Optional<TemplateSnapshot> kept, boolean asked) {
  /** The annotation by which a new copy is asked for, if its value is {@code true}. */
  public static final String RESYNC = "acko.io/resync-template";

  /** The name of the template that a spec refers to. */
  public static Optional<String> nameIn(JsonObject spec) {
    return spec.map("templateRef").nonEmptyText("name");
  }

  /**
   * The choice.
   *
   * @param live the whole object of the template as it is now, or that there is none
   */
  public TemplateResolution with(ReadResult<JsonObject> live, Instant now) {
    return nameIn(spec).map(name -> named(name, live, now)).orElse(TemplateResolution.NONE);
  }

  private TemplateResolution named(String name, ReadResult<JsonObject> live, Instant now) {
    Optional<TemplateSnapshot> own = kept.filter(copy -> copy.name().equals(name));
    Optional<JsonObject> found = live.found();
    if (own.isPresent() && (!asked || isPaused() || found.isEmpty())) {
      return new TemplateResolution.Applied(compared(own.get(), live));
    }
    return found
        .<TemplateResolution>map(
            template -> new TemplateResolution.Applied(copy(name, template, own, now)))
        .orElseGet(() -> awaited(name, live));
  }

  /** A paused cluster is to stay as it is, whoever asked for what. */
  private boolean isPaused() {
    return spec.isTrue("paused");
  }

  private static TemplateSnapshot compared(TemplateSnapshot own, ReadResult<JsonObject> live) {
    return switch (live) {
      case ReadResult.Found(JsonObject template) -> own.synced(values(template).equals(own.spec()));
      case ReadResult.NotFound<JsonObject> _ -> own.synced(false);
      case ReadResult.Unknown<JsonObject> _ -> own;
    };
  }

  /** The same copy if it says the same: nothing is to be written because somebody asked twice. */
  private static TemplateSnapshot copy(
      String name, JsonObject template, Optional<TemplateSnapshot> own, Instant now) {
    return own.filter(copy -> copy.spec().equals(values(template)))
        .map(copy -> copy.synced(true))
        .orElseGet(
            () ->
                new TemplateSnapshot(
                    name,
                    template.text("metadata", "resourceVersion").orElse(""),
                    now.truncatedTo(ChronoUnit.SECONDS),
                    true,
                    values(template)));
  }

  private static JsonObject values(JsonObject template) {
    return template.map("spec");
  }

  private static TemplateResolution awaited(String name, ReadResult<JsonObject> live) {
    return new TemplateResolution.Unavailable(
        name,
        live instanceof ReadResult.Unknown<JsonObject>(String reason)
            ? reason
            : "there is no AerospikeClusterTemplate " + name);
  }
}
