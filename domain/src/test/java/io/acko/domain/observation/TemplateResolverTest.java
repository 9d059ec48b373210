package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.TemplateSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TemplateResolverTest {
  private static final Instant THEN = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00.5Z");
  private static final JsonObject SPEC = Doc.of("{templateRef: {name: small}}");
  private static final JsonObject OLD = Doc.of("{size: 3}");
  private static final JsonObject NEW = Doc.of("{size: 5}");
  private static final TemplateSnapshot COPY = new TemplateSnapshot("small", "7", THEN, true, OLD);
  private static final ReadResult<JsonObject> ABSENT = new ReadResult.NotFound<>();
  private static final ReadResult<JsonObject> UNREAD = new ReadResult.Unknown<>("not listed yet");

  private static ReadResult<JsonObject> live(JsonObject spec) {
    return new ReadResult.Found<>(
        JsonObject.build()
            .put("metadata", Doc.of("{resourceVersion: \"9\"}"))
            .put("spec", spec)
            .build());
  }

  private static TemplateResolution use(
      Optional<TemplateSnapshot> kept, boolean asked, ReadResult<JsonObject> live) {
    return new TemplateResolver(SPEC, kept, asked).with(live, NOW);
  }

  private static TemplateSnapshot taken(JsonObject spec) {
    return new TemplateSnapshot("small", "9", Instant.parse("2026-06-01T12:00:00Z"), true, spec);
  }

  @Test
  void ignoresSnapshotWithoutReference() {
    TemplateResolver choice = new TemplateResolver(Doc.of("{size: 1}"), Optional.of(COPY), true);

    assertThat(choice.with(live(NEW), NOW)).isEqualTo(new TemplateResolution.None());
    assertThat(new TemplateResolution.None().snapshotToStore(Optional.of(COPY))).isEmpty();
  }

  @Test
  void takesFirstSnapshotFromTemplate() {
    assertThat(use(Optional.empty(), false, live(NEW)))
        .isEqualTo(new TemplateResolution.Applied(taken(NEW)));
  }

  @Test
  void keepsSnapshotAfterTemplateEdit() {
    assertThat(use(Optional.of(COPY), false, live(NEW)))
        .isEqualTo(new TemplateResolution.Applied(COPY.synced(false)));
    assertThat(use(Optional.of(COPY), false, ABSENT))
        .isEqualTo(new TemplateResolution.Applied(COPY.synced(false)));
  }

  /** Regression test: each operator restart marked all clusters as drifted. */
  @Test
  @Tag("F095")
  void rewrittenTemplateHasNotDrifted() {
    assertThat(use(Optional.of(COPY), false, live(OLD)))
        .isEqualTo(new TemplateResolution.Applied(COPY));
    assertThat(use(Optional.of(COPY), false, UNREAD))
        .isEqualTo(new TemplateResolution.Applied(COPY));
    assertThat(use(Optional.of(COPY.synced(false)), false, UNREAD))
        .isEqualTo(new TemplateResolution.Applied(COPY.synced(false)));
  }

  @Test
  void resyncReplacesSnapshotOnlyIfChanged() {
    assertThat(use(Optional.of(COPY), true, live(NEW)))
        .isEqualTo(new TemplateResolution.Applied(taken(NEW)));
    assertThat(use(Optional.of(taken(NEW)), true, live(NEW)))
        .isEqualTo(new TemplateResolution.Applied(taken(NEW)));
    assertThat(use(Optional.of(COPY.synced(false)), true, live(OLD)))
        .isEqualTo(new TemplateResolution.Applied(COPY));
  }

  /** ACKO left such a cluster without template values. */
  @Test
  void resyncOfDeletedTemplateKeepsSnapshot() {
    assertThat(use(Optional.of(COPY), true, ABSENT))
        .isEqualTo(new TemplateResolution.Applied(COPY.synced(false)));
    assertThat(use(Optional.of(COPY), true, UNREAD))
        .isEqualTo(new TemplateResolution.Applied(COPY));
  }

  /** Regression test: the old snapshot stayed in use until a resync. */
  @Test
  @Tag("F096")
  void newTemplateNameTakesEffectImmediately() {
    TemplateSnapshot other = new TemplateSnapshot("large", "3", THEN, true, OLD);

    assertThat(use(Optional.of(other), false, live(NEW)))
        .isEqualTo(new TemplateResolution.Applied(taken(NEW)));
    assertThat(use(Optional.of(other), false, ABSENT))
        .isInstanceOf(TemplateResolution.Unavailable.class);
    assertThat(use(Optional.of(other), false, ABSENT).snapshotToStore(Optional.of(other)))
        .contains(other);
  }

  @Test
  void reportsMissingTemplateByName() {
    for (boolean asked : List.of(false, true)) {
      assertThat(use(Optional.empty(), asked, ABSENT))
          .isEqualTo(
              new TemplateResolution.Unavailable(
                  "small", "AerospikeClusterTemplate small does not exist"));
      assertThat(use(Optional.empty(), asked, UNREAD))
          .isEqualTo(new TemplateResolution.Unavailable("small", "not listed yet"));
    }
  }

  @Test
  void pausedClusterIgnoresResync() {
    TemplateResolver paused =
        new TemplateResolver(SPEC.overlaidBy(Doc.of("{paused: true}")), Optional.of(COPY), true);

    assertThat(paused.with(live(NEW), NOW))
        .isEqualTo(new TemplateResolution.Applied(COPY.synced(false)));
  }
}
