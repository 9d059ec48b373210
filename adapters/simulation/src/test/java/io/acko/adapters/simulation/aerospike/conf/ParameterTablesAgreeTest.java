package io.acko.adapters.simulation.aerospike.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.parameter.ParameterDefault;
import io.acko.domain.aerospike.parameter.ParameterMutability;
import io.acko.domain.aerospike.parameter.RemovedParameter;
import io.acko.domain.aerospike.parameter.ServerVersion;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Compares the independently written parameter tables of the operator and the simulated server. */
class ParameterTablesAgreeTest {
  private static final io.acko.domain.aerospike.parameter.ParameterTable OPERATOR =
      io.acko.domain.aerospike.parameter.ParameterTable.of(
          ServerVersion.parse("8.1.2.0").orElseThrow());

  private static final Set<Parameter.Type> SCALARS =
      EnumSet.of(
          Parameter.Type.BOOL,
          Parameter.Type.INT,
          Parameter.Type.POWER,
          Parameter.Type.DURATION,
          Parameter.Type.ENUM,
          Parameter.Type.PORT);

  private static String place(String context, String name) {
    return context
            .replace("storage-engine-", "")
            .replace('/', '.')
            .replaceFirst("^logging\\.(file|console)", "logging.sink")
        + "/"
        + name;
  }

  @Test
  void parameterDefinitionsMatch() {
    TreeMap<String, String> operator = new TreeMap<>();
    OPERATOR.parameters().stream()
        .filter(one -> !one.context().equals("network/tls")) // The whole section is rejected.
        .forEach(one -> operator.put(place(one.context(), one.name()), describe(one)));
    TreeMap<String, String> server = new TreeMap<>();
    ParameterTable.MEASURED.all().stream()
        .filter(one -> one.change() != Parameter.Change.ONLY_DYNAMIC) // Not allowed in the file.
        .forEach(one -> server.put(one.context() + "/" + one.name(), describe(one)));

    TreeSet<String> all = new TreeSet<>(operator.keySet());
    all.addAll(server.keySet());
    assertThat(all)
        .filteredOn(name -> !Objects.equals(operator.get(name), server.get(name)))
        .isEmpty();
  }

  private static String describe(io.acko.domain.aerospike.parameter.ConfigParameter one) {
    return one.isEnterpriseOnly()
        ? "enterprise"
        : one.mutability().text().replace("ee-live", "static");
  }

  private static String describe(Parameter one) {
    if (one.enterprise()) {
      return "enterprise";
    }
    ParameterMutability change =
        switch (one.change()) {
          case YES, ONLY_DYNAMIC ->
              one.unchecked() ? ParameterMutability.DYNAMIC_UNCHECKED : ParameterMutability.DYNAMIC;
          case NO -> ParameterMutability.STATIC;
          case BACKING -> ParameterMutability.DYNAMIC_WITH_BACKING;
        };
    return change.text();
  }

  @Test
  void obsoleteParameterHintsMatch() {
    assertThat(OPERATOR.obsolete())
        .isNotEmpty()
        .allSatisfy(
            gone ->
                assertThat(hint(gone))
                    .as(gone.context() + "/" + gone.name())
                    .isEqualTo(gone.hint()));
  }

  private static String hint(RemovedParameter gone) {
    String[] place = place(gone.context(), gone.name()).split("/", 2);
    return ParameterTable.MEASURED.hint(place[0], place[1]).orElse("none");
  }

  /** Required parameters, which have no default. */
  private static final Set<String> REPORTED_FOR_EVERY_FILE =
      Set.of(
          "service/cluster-name",
          "network.service/port",
          "network.heartbeat/port",
          "network.heartbeat/mode",
          "network.fabric/port",
          "namespace.memory/data-size",
          "namespace.memory/filesize",
          "namespace.device/filesize");

  /** Defaults that depend on the host, with their measured values. */
  private static final Map<String, String> FOUND_BY_THE_SERVER =
      Map.of(
          "service/batch-index-threads", "2",
          "service/service-threads", "10", // Five per CPU, because one namespace uses a device.
          "service/node-id", "A1",
          "network.service/access-port", "0",
          "network.service/alternate-access-port", "0",
          "network.heartbeat/mtu", "65536");

  /** The server does not report addresses that are not configured. */
  private static final Set<String> FOUND_AND_NOT_REPORTED =
      Set.of("network.service/access-address", "network.heartbeat/address");

  private static boolean isReportedWhenConfigured(String place) {
    return place.startsWith("network.admin/") || place.endsWith("/address");
  }

  @Test
  void defaultsMatch() {
    TreeMap<String, String> operator = new TreeMap<>();
    TreeMap<String, String> server = new TreeMap<>();
    TreeSet<String> found = new TreeSet<>();
    for (io.acko.domain.aerospike.parameter.ConfigParameter one : OPERATOR.parameters()) {
      String place = place(one.context(), one.name());
      Optional<String> reported = MinimalServers.reported(place);
      if (one.defaultValue() instanceof ParameterDefault.Computed) {
        found.add(place);
        assertThat(reported)
            .as(place)
            .isEqualTo(Optional.ofNullable(FOUND_BY_THE_SERVER.get(place)));
      } else if (!REPORTED_FOR_EVERY_FILE.contains(place)) {
        operator.put(place, one.defaultValue().literal().orElse("null"));
        server.put(place, reported.orElse("null"));
      }
    }
    assertThat(found)
        .containsAll(FOUND_BY_THE_SERVER.keySet())
        .containsAll(FOUND_AND_NOT_REPORTED)
        .hasSize(FOUND_BY_THE_SERVER.size() + FOUND_AND_NOT_REPORTED.size());
    assertThat(server.values().stream().filter(value -> !value.equals("null")))
        .hasSizeGreaterThan(170);
    assertThat(server)
        .as("parameters reported only if configured")
        .allSatisfy(
            (place, value) ->
                assertThat(!isReportedWhenConfigured(place) || value.equals("null"))
                    .as(place)
                    .isTrue());
    assertThat(operator.keySet())
        .filteredOn(place -> !MinimalServers.NEVER_REPORTED.contains(place))
        .filteredOn(place -> !isReportedWhenConfigured(place))
        .filteredOn(place -> !Objects.equals(operator.get(place), server.get(place)))
        .map(place -> place + ": " + operator.get(place) + ", reported " + server.get(place))
        .isEmpty();
  }

  /** Returns boundary, out-of-range, invalid and enumerated values. */
  private static List<String> values(Parameter of) {
    List<String> values = new ArrayList<>(List.of("true", "FALSE", "yes", "x", "-2", "1.5", "1KB"));
    for (Optional<BigInteger> edge : List.of(of.least(), of.most())) {
      edge.ifPresent(
          number -> {
            values.add(number.toString());
            values.add(number.subtract(BigInteger.ONE).toString());
            values.add(number.add(BigInteger.ONE).toString());
          });
    }
    values.addAll(List.of("1023", "1024", "1025", "65535", "65536", "1K", "3M", "64m", "8G", "2d"));
    values.addAll(of.values());
    return values;
  }

  @Test
  void acceptedValuesMatch() {
    List<String> differences = new ArrayList<>();
    for (io.acko.domain.aerospike.parameter.ConfigParameter theirs : OPERATOR.parameters()) {
      String[] place = place(theirs.context(), theirs.name()).split("/", 2);
      ParameterTable.MEASURED
          .find(place[0], place[1])
          .filter(own -> SCALARS.contains(own.type()) && !own.enterprise())
          .ifPresent(
              own ->
                  values(own).stream()
                      .filter(value -> accepts(own, value) != accepts(theirs, value))
                      .map(value -> String.join("/", place) + " " + value)
                      .forEach(differences::add));
    }
    assertThat(differences).isEmpty();
  }

  private static boolean accepts(Parameter own, String value) {
    return ConfValues.validate(own, value).isEmpty();
  }

  private static boolean accepts(
      io.acko.domain.aerospike.parameter.ConfigParameter theirs, String value) {
    return theirs.type().validate(List.of(value)).isEmpty();
  }
}
