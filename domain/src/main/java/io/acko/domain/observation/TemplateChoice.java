package io.acko.domain.observation;

import io.acko.domain.document.MapValue;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.template.TemplateSnapshot;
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
public record TemplateChoice(MapValue spec, Optional<TemplateSnapshot> kept, boolean asked) {
  /** The annotation by which a new copy is asked for, if its value is {@code true}. */
  public static final String RESYNC = "acko.io/resync-template";

  /** The name of the template that a spec refers to. */
  public static Optional<String> nameIn(MapValue spec) {
    return spec.map("templateRef").nonEmptyText("name");
  }

  /**
   * The choice.
   *
   * @param live the whole object of the template as it is now, or that there is none
   */
  public TemplateUse with(ReadResult<MapValue> live, Instant now) {
    return nameIn(spec).map(name -> named(name, live, now)).orElse(TemplateUse.NONE);
  }

  private TemplateUse named(String name, ReadResult<MapValue> live, Instant now) {
    Optional<TemplateSnapshot> own = kept.filter(copy -> copy.name().equals(name));
    Optional<MapValue> found = live.found();
    if (own.isPresent() && (!asked || isPaused() || found.isEmpty())) {
      return new TemplateUse.Applied(compared(own.get(), live));
    }
    return found
        .<TemplateUse>map(template -> new TemplateUse.Applied(copy(name, template, own, now)))
        .orElseGet(() -> awaited(name, live));
  }

  /** A paused cluster is to stay as it is, whoever asked for what. */
  private boolean isPaused() {
    return spec.isTrue("paused");
  }

  private static TemplateSnapshot compared(TemplateSnapshot own, ReadResult<MapValue> live) {
    return switch (live) {
      case ReadResult.Found(MapValue template) -> own.synced(values(template).equals(own.spec()));
      case ReadResult.NotFound<MapValue> _ -> own.synced(false);
      case ReadResult.Unknown<MapValue> _ -> own;
    };
  }

  /** The same copy if it says the same: nothing is to be written because somebody asked twice. */
  private static TemplateSnapshot copy(
      String name, MapValue template, Optional<TemplateSnapshot> own, Instant now) {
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

  private static MapValue values(MapValue template) {
    return template.map("spec");
  }

  private static TemplateUse awaited(String name, ReadResult<MapValue> live) {
    return new TemplateUse.Awaited(
        name,
        live instanceof ReadResult.Unknown<MapValue>(String reason)
            ? reason
            : "there is no AerospikeClusterTemplate " + name);
  }
}
