package io.acko.domain.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ManifestTest {
  private static final ObjectRef REF = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");

  @Test
  void matchesAnObjectWithServerDefaults() {
    JsonObject content = spec("memory", "1024Mi");
    JsonObject stored =
        manifest(content)
            .body()
            .with(
                "spec",
                spec("memory", "1Gi")
                    .map("spec")
                    .with("revisionHistoryLimit", JsonValue.of(10))
                    .with("empty", JsonValue.of("")));
    assertThat(manifest(content).matches(object(stored))).isTrue();
  }

  @Test
  void doesNotMatchAChangedValue() {
    assertThat(
            manifest(spec("memory", "2Gi")).matches(object(manifest(spec("memory", "1Gi")).body())))
        .isFalse();
  }

  @Test
  void detectsAFieldRemovedFromTheManifest() {
    JsonObject more = spec("memory", "1Gi").with("extra", JsonValue.of(1));
    assertThat(manifest(spec("memory", "1Gi")).matches(object(manifest(more).body()))).isFalse();
  }

  @Test
  void allowsExtraListItemsOnlyIfNamed() {
    JsonObject named = list(JsonObject.build().put("name", "a").build());
    JsonObject withExtraItem =
        list(
            JsonObject.build().put("name", "injected").build(),
            JsonObject.build().put("name", "a").build());
    assertThat(ManifestMatcher.matches(withExtraItem, named)).isTrue();
    assertThat(
            ManifestMatcher.matches(
                list(JsonValue.of("x"), JsonValue.of("y")), list(JsonValue.of("x"))))
        .isFalse();
    assertThat(ManifestMatcher.matches(list(JsonValue.of("x")), list(JsonValue.of("x")))).isTrue();
  }

  @Test
  void matchesWhenEmptyObjectsAreOmitted() {
    JsonObject desired = JsonObject.build().put("annotations", JsonObject.EMPTY).build();
    assertThat(ManifestMatcher.matches(JsonObject.EMPTY, desired)).isTrue();
  }

  @Test
  void matchesWhenZeroValuesAreOmitted() {
    JsonObject unset =
        JsonObject.build()
            .put("value", "")
            .put("initialDelaySeconds", 0)
            .put("tty", false)
            .put("seLinuxOptions", JsonObject.build().put("level", "").build())
            .build();
    assertThat(ManifestMatcher.matches(JsonObject.EMPTY, unset)).isTrue();
    assertThat(ManifestMatcher.matches(JsonObject.build().put("value", "x").build(), unset))
        .isFalse();
    assertThat(ManifestMatcher.matches(JsonObject.build().put("tty", true).build(), unset))
        .isFalse();
    assertThat(
            ManifestMatcher.matches(JsonObject.EMPTY, JsonObject.build().put("value", "x").build()))
        .isFalse();
  }

  @Test
  void ignoresEmptyItemNames() {
    JsonObject desired = JsonObject.build().put("name", "").put("containerPort", 80).build();
    JsonObject stored = JsonObject.build().put("containerPort", 80).build();
    assertThat(ManifestMatcher.matches(list(stored), list(desired))).isTrue();
  }

  @Test
  void matchesWhenAZeroValueIsDefaulted() {
    JsonObject unset =
        JsonObject.build().put("imagePullPolicy", "").put("timeoutSeconds", 0).build();
    JsonObject filled =
        JsonObject.build().put("imagePullPolicy", "Always").put("timeoutSeconds", 1).build();
    assertThat(ManifestMatcher.matches(filled, unset)).isTrue();
    assertThat(ManifestMatcher.matches(unset.with("timeoutSeconds", JsonValue.of(2)), filled))
        .isFalse();
  }

  private static JsonObject list(JsonValue... items) {
    return JsonObject.build().put("items", JsonArray.of(items)).build();
  }

  private static JsonObject spec(String resource, String amount) {
    JsonObject resources = JsonObject.build().put(resource, amount).build();
    return JsonObject.build()
        .put("spec", JsonObject.build().put("requests", resources).build())
        .build();
  }

  private static Manifest manifest(JsonObject content) {
    return Manifest.owned(
        Clusters.resource(Clusters.spec(3)), REF, Map.of("a", "b"), JsonObject.EMPTY, content);
  }

  private static ObservedObject object(JsonObject body) {
    return new ObservedObject(
        REF, new Uid("u"), new ResourceVersion("1"), Optional.of(Clusters.UID), false, body);
  }
}
