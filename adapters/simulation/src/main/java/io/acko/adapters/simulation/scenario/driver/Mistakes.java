package io.acko.adapters.simulation.scenario.driver;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.ChangeEffect;
import io.acko.adapters.simulation.aerospike.conf.Parameter;
import io.acko.adapters.simulation.aerospike.conf.ParameterTable;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Provides the wrong spec edits that a simulated user can make. They are generated for the fields
 * of the CRD schema and for the server parameters. In addition, {@code field-values.yaml} lists
 * realistic mistakes.
 */
public final class Mistakes {
  private static final String CONFIG = "spec.aerospikeConfig.";
  private static final String ENGINE = "namespaces[0].storage-engine";
  private static final String MALFORMED = "Not valid!";
  private static final CustomResourceDefinitions CLUSTERS = CustomResourceDefinitions.CLUSTERS;

  private final FieldValues fieldValues = new FieldValues();
  private final List<FieldVariation> variations =
      SpecLeafField.all().stream()
          // Skips spec.bootstrap. It needs a backup store, which this simulation lacks.
          .filter(leaf -> leaf.field().effect() != ChangeEffect.NEW_CLUSTER)
          .flatMap(leaf -> fieldValues.variations(leaf).stream())
          .toList();
  private final List<Mistake> listed = listed();
  private final List<Mistake> ofFields = variations.stream().flatMap(Mistakes::ofField).toList();
  private final List<Mistake> ofParameters = ofParameters();

  /**
   * Draws a mistake that the CRD schema allows. Half of the draws use the list in {@code
   * field-values.yaml}. Mistakes that validation rejects are drawn less often, because the operator
   * handles them all in the same way.
   */
  public Mistake draw(RandomStream random) {
    List<Mistake> group =
        random.happens(0.5) ? listed : random.happens(0.6) ? ofFields : ofParameters;
    while (true) {
      Mistake one = group.get(random.nextInt(group.size()));
      if (one.isStorable()
          && !IrreversibleEdit.REMOVES_RECORDS.matches(one)
          && (random.happens(0.3) || one.passesValidation())) {
        return one;
      }
    }
  }

  /** Returns the mistake with this {@link Mistake#name}. */
  public Mistake named(String name) {
    return Stream.of(listed, ofFields, ofParameters)
        .flatMap(List::stream)
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown mistake " + name));
  }

  /** Returns the valid values of the mistaken field that the user may have meant. */
  public List<FieldVariation> corrections(Mistake mistake, boolean atCreation) {
    if (!listed.contains(mistake)) {
      return List.of();
    }
    return variations.stream()
        .filter(one -> one.leaf().kind() == mistake.kind() && !one.irreversible())
        .filter(one -> fieldValues.variationsOf(mistake.initialSpec()).contains(one))
        .filter(one -> mistake.change().startsWith(one.edits().getFirst().path()))
        .filter(one -> atCreation || !one.leaf().isImmutable())
        .toList();
  }

  List<Mistake> listed() {
    List<Mistake> all = new ArrayList<>();
    InitialSpecs.section("mistakes")
        .entries()
        .forEach(
            (scene, list) ->
                list.asList().maps().forEach(edits -> all.add(listedIn(scene, edits))));
    InitialSpec spec = fieldValues.initialSpec("two-namespaces");
    for (InvalidEdit edit : InvalidEdit.values()) {
      all.add(new Mistake(spec, edit.name(), CLUSTERS, edit::applyTo));
    }
    return all;
  }

  private Mistake listedIn(String scene, JsonObject values) {
    List<FieldEdit> edits =
        values.entries().entrySet().stream()
            .map(entry -> new FieldEdit(entry.getKey(), entry.getValue()))
            .toList();
    return Mistake.of(fieldValues.initialSpec(scene), CLUSTERS, edits);
  }

  /**
   * Returns the mistakes for one field: setting another valid value, removing the field, and
   * setting wrong values of the right type.
   */
  private static Stream<Mistake> ofField(FieldVariation variation) {
    FieldEdit valid = variation.edits().getFirst();
    List<FieldEdit> others = variation.edits().subList(1, variation.edits().size());
    return Stream.concat(Stream.of(valid.value(), JsonNull.NULL), wrongValues(valid.value()))
        .map(value -> new FieldEdit(valid.path(), value))
        .map(edit -> Stream.concat(Stream.of(edit), others.stream()).toList())
        .map(edits -> Mistake.of(variation.initialSpec(), variation.leaf().kind(), edits));
  }

  private static Stream<JsonValue> wrongValues(JsonValue valid) {
    return switch (valid) {
      case JsonNumber _ -> Stream.of(-1, 0, 1, 60_000).map(number -> JsonValue.of(number));
      case JsonString _ -> Stream.of("", MALFORMED, StoredObject.ABSENT).map(JsonValue::of);
      case JsonArray list ->
          list.items().stream().limit(1).flatMap(Mistakes::wrongValues).map(JsonArray::of);
      case JsonObject map ->
          map.entries().entrySet().stream()
              .flatMap(
                  entry ->
                      wrongValues(entry.getValue()).map(value -> map.with(entry.getKey(), value)));
      case JsonBoolean _, JsonNull _ -> Stream.empty();
    };
  }

  private List<Mistake> ofParameters() {
    List<Mistake> all = new ArrayList<>();
    for (Parameter parameter : ParameterTable.MEASURED.all()) {
      if (parameter.name().equals("allow-unsafe-lua")) {
        continue; // The image of the initial specs is too old for this parameter.
      }
      String context = parameter.context();
      InitialSpec spec = fieldValues.initialSpec(context.endsWith("device") ? "storage" : "plain");
      section(context).stream()
          .map(section -> CONFIG + section + "." + parameter.name())
          .flatMap(path -> extremes(parameter).map(value -> new FieldEdit(path, value)))
          .forEach(edit -> all.add(Mistake.of(spec, CLUSTERS, List.of(edit))));
    }
    return all;
  }

  /** Returns the path of a configuration context in the spec; empty for sets and log sinks. */
  private static Optional<String> section(String context) {
    return switch (context) {
      case "namespace" -> Optional.of("namespaces[0]");
      case "namespace.device", "namespace.memory" -> Optional.of(ENGINE);
      case "namespace.set", "logging.sink", "logging.syslog" -> Optional.empty();
      default -> Optional.of(context.replace("namespace.", "namespaces[0]."));
    };
  }

  private static Stream<JsonValue> extremes(Parameter parameter) {
    return switch (parameter.type()) {
      case BOOL -> Stream.of(JsonValue.of(true), JsonValue.of(false));
      case ENUM -> parameter.values().stream().map(JsonValue::of);
      case INT, POWER, DURATION, PORT ->
          Stream.of(parameter.least(), parameter.most(), parameter.most().map(BigInteger.ONE::add))
              .flatMap(Optional::stream)
              .map(number -> new JsonNumber(new BigDecimal(number)));
      case HEX, TEXT, ADDRESS, SEED, CONTEXT -> Stream.of(JsonValue.of(StoredObject.ABSENT));
    };
  }
}
