package io.acko.adapters.crd.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.PodTemplate;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodProfile;
import io.acko.domain.state.topology.PodSpecHash;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the CRD, the spec parser, the pod template and the pod spec hash agree. Each test
 * sets every field of the CRD to several values and looks at what changes.
 */
class SpecFieldsTest {

  private static final String STORAGE =
      """
      {deleteLocalStorageOnRestart: true, localStorageClasses: [local], volumes: [
        {name: files, source: {persistentVolume: {}}, aerospike: {path: /files},
         sidecars: [{containerName: a}], initContainers: [{containerName: a}]},
        {name: device, source: {persistentVolume: {volumeMode: Block}}},
        {name: other, source: {}}]}
      """;

  /** Enables every optional section, so that the fields inside have an effect. */
  private static final JsonObject BASE =
      Doc.of(
          """
          {size: 2, image: server, aerospikeConfig: {network: {service: {}}},
           storage: STORAGE, rackConfig: {racks: [{id: 1, storage: STORAGE}, {id: 2}]},
           podSpec: {sidecars: [{name: a}], initContainers: [{name: a}]},
           aerospikeNetworkPolicy: {accessType: hostInternal}, podService: {},
           seedsFinderServices: {loadBalancer: {}}, networkPolicyConfig: {enabled: true},
           monitoring: {enabled: true}, operations: [{id: a, kind: PodRestart}],
           maintenanceWindows: [{start: "01:00", duration: 1h}]}
          """
              .replace("STORAGE", STORAGE)
              .replace('\n', ' '));

  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("data", "demo"));
  private static final SchemaFieldList FIELDS =
      SchemaFieldList.of(CustomResourceDefinitions.CLUSTERS);

  /** The template merge turns {@code spec.overrides} into other fields before the parser runs. */
  private static final List<CrdField> LEAVES =
      FIELDS.all().stream()
          .filter(field -> field.path().matches("spec\\.(?!overrides).*"))
          .filter(field -> FIELDS.children(field).isEmpty())
          .toList();

  private static final Map<String, List<Object>> BASE_COMPONENTS =
      components(ClusterSpec.read(BASE));

  private static final Map<CrdField, Set<String>> CHANGED_COMPONENTS =
      LEAVES.stream().collect(Collectors.toMap(field -> field, SpecFieldsTest::changedBy));

  @Test
  void everyCrdFieldIsParsedOrDeclaredToHaveNoEffect() {
    assertThat(LEAVES).hasSizeGreaterThan(100);
    assertThat(
            paths(
                field ->
                    field.effect() != ChangeEffect.NO_EFFECT
                        && CHANGED_COMPONENTS.getOrDefault(field, Set.of()).isEmpty()))
        .as(
            "CRD fields that are not parsed. Add each to its record in %s (PodSettings for"
                + " podSpec), or mark it as 'no-effect' in field-effects.properties",
            ClusterSpec.class.getPackageName())
        .isEmpty();
  }

  @Test
  void everyParsedValueComesFromACrdField() {
    Set<String> constant = new TreeSet<>(BASE_COMPONENTS.keySet());
    CHANGED_COMPONENTS.values().forEach(constant::removeAll);
    constant.remove("AccessAddressSource.type"); // Names the field that the value was read from.
    assertThat(constant)
        .as(
            "Values that no CRD field sets. Add the field to its record in adapters/crd"
                + " (PodCustomSpec for podSpec), or correct the key in the parser")
        .isEmpty();
  }

  @Test
  void everyFieldThatRestartsPodsChangesThePodTemplateAndTheHash() {
    assertThat(paths(field -> restartsPods(field) && !changes(field, SpecFieldsTest::podTemplate)))
        .as("Fields that restart pods without changing them. Add each to PodTemplate")
        .isEmpty();
    assertThat(paths(field -> restartsPods(field) && !changes(field, PodSpecHash::digest)))
        .as(
            "Fields that PodSpecHash lists but does not hash. Add each to the value of "
                + "its input")
        .isEmpty();
  }

  @Test
  void everyFieldThatChangesThePodTemplateOrTheHashIsListed() {
    List<String> unlisted =
        paths(
            field ->
                !restartsPods(field)
                    && field.effect() != ChangeEffect.IMMUTABLE
                    && (changes(field, SpecFieldsTest::podTemplate)
                        || changes(field, PodSpecHash::digest)));
    assertThat(unlisted)
        .as(
            "Fields that change the pods but are not declared to restart them. Add to "
                + "PodSpecHash")
        // A new id is a new rack, and the block list restarts only the pods on a blocked node.
        .containsExactlyInAnyOrder(
            "spec.rackConfig.racks[].id",
            "spec.k8sNodeBlockList",
            "spec.podSpec.metadata.annotations",
            "spec.podSpec.metadata.labels");
  }

  @Test
  void parserAcceptsValuesOfAnyTypeInEveryField() {
    List<JsonValue> malformed =
        Doc.of("{all: [null, true, -1, 99999999999, \"\", text, [], [null, 1, []], {}, {a: []}]}")
            .list("all")
            .items();
    for (CrdField field : FIELDS.all()) {
      if (field.path().startsWith("spec.")) {
        assertThat(malformed)
            .as(field.path())
            .allSatisfy(value -> assertThat(specWith(field, value).racks()).isNotEmpty());
      }
    }
  }

  private static List<String> paths(Predicate<CrdField> condition) {
    return LEAVES.stream().filter(condition).map(CrdField::path).toList();
  }

  private static boolean restartsPods(CrdField field) {
    return PodSpecHash.restartsPods(field.plainPath().substring("spec.".length()));
  }

  private static boolean changes(CrdField field, BiFunction<ClusterSpec, Rack, Object> result) {
    return variants(field)
            .map(spec -> spec.racks().stream().map(rack -> result.apply(spec, rack)).toList())
            .distinct()
            .count()
        > 1;
  }

  /** The pod template without the hashes, which would change even if nothing else did. */
  private static JsonObject podTemplate(ClusterSpec spec, Rack rack) {
    JsonObject template =
        new PodTemplate(
                NAMES,
                spec,
                rack,
                Optional.empty(),
                new DefaultSecurityContext(PodProfile.NON_ROOT, /* openShift= */ false),
                AgentImage.UNKNOWN)
            .build();
    JsonObject metadata = template.map("metadata");
    JsonObject annotations =
        metadata
            .map("annotations")
            .without(ObjectNames.POD_SPEC_HASH)
            .without(ObjectNames.CONFIG_HASH);
    return template.with("metadata", metadata.with("annotations", annotations));
  }

  /** The components of the parsed spec whose values depend on a field. */
  private static Set<String> changedBy(CrdField field) {

    Set<String> changed = new TreeSet<>();
    for (ClusterSpec spec : variants(field).toList()) {
      Map<String, List<Object>> variant = components(spec);
      Stream.concat(BASE_COMPONENTS.keySet().stream(), variant.keySet().stream())
          .filter(name -> !Objects.equals(BASE_COMPONENTS.get(name), variant.get(name)))
          .forEach(changed::add);
    }
    return changed;
  }

  /** The parsed values by {@code Record.component}, without the retained JSON. */
  private static Map<String, List<Object>> components(ClusterSpec spec) {
    Map<String, List<Object>> values = new TreeMap<>();
    collect("", spec, values);
    return values;
  }

  private static void collect(String name, Object value, Map<String, List<Object>> values) {
    switch (value) {
      case Optional<?> optional when optional.isPresent() -> collect(name, optional.get(), values);
      case List<?> list when !list.isEmpty() -> list.forEach(item -> collect(name, item, values));
      case Record parsed when !(parsed instanceof JsonValue) -> {
        for (RecordComponent component : parsed.getClass().getRecordComponents()) {
          if (!component.getName().equals("document")) {
            String inner = parsed.getClass().getSimpleName() + "." + component.getName();
            collect(inner, read(component, parsed), values);
          }
        }
      }
      default -> values.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
    }
  }

  private static Object read(RecordComponent component, Record parsed) {
    try {
      return component.getAccessor().invoke(parsed);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot read " + component, e);
    }
  }

  private static Stream<ClusterSpec> variants(CrdField field) {
    String values =
        switch (field.type()) {
          case "string" ->
              field.allowedValues().isEmpty()
                  ? "[a, 1s, \"22:00\"]"
                  : field.allowedValues().toString();
          case "integer" -> "[3, 4]";
          case "boolean" -> "[true, false]";
          case "int-or-string" -> "[3, \"50%\"]";
          case "list of strings" -> "[[Sat], [Sun]]";
          default -> field.type().startsWith("list") ? "[[{k: a}], [{k: b}]]" : "[{k: a}, {k: b}]";
        };
    return Doc.of("{all: " + values + "}").list("all").items().stream()
        .map(value -> specWith(field, value));
  }

  private static ClusterSpec specWith(CrdField field, JsonValue value) {
    List<String> path = List.of(field.path().substring("spec.".length()).split("\\."));
    return ClusterSpec.read(put(BASE, path, value).asMap());
  }

  /** Sets a value; where the path goes through a list, in every item. */
  private static JsonValue put(JsonValue parent, List<String> path, JsonValue value) {
    if (path.isEmpty()) {
      return value;
    }
    JsonObject map = parent.asMap();
    String name = path.getFirst().replace("[]", "");
    List<String> rest = path.subList(1, path.size());
    if (!path.getFirst().endsWith("[]")) {
      return map.with(name, put(map.map(name), rest, value));
    }
    List<JsonValue> items =
        map.list(name).isEmpty() ? List.of(JsonObject.EMPTY) : map.list(name).items();
    return map.with(name, JsonArray.of(items.stream().map(one -> put(one, rest, value)).toList()));
  }
}
