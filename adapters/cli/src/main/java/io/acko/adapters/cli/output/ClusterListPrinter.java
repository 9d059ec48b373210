package io.acko.adapters.cli.output;

import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Headline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Prints clusters, the worst first. */
public final class ClusterListPrinter {
  private record Row(JsonObject object, ClusterStatus status) {
    String id() {
      return object.text("metadata", "namespace").orElse("")
          + "/"
          + object.text("metadata", "name").orElse("");
    }
  }

  private final List<Row> rows;

  /** Takes complete AerospikeCluster resources in any order. */
  public ClusterListPrinter(List<JsonObject> clusters) {
    rows =
        clusters.stream()
            .map(object -> new Row(object, StatusMapping.read(object.map("status"))))
            .sorted(Comparator.comparing(Row::status, Headline.WORST_FIRST).thenComparing(Row::id))
            .toList();
  }

  /** Prints one row for each cluster and flushes the output. */
  public void print(TextWriter out) {
    List<List<String>> table = new ArrayList<>();
    table.add(List.of("cluster", "status", "ready", "problem", "data"));
    for (Row row : rows) {
      Headline headline = Headline.of(row.status());
      String problem =
          headline.shown().isEmpty() ? "-" : headline.shown().getFirst().reason().text();
      table.add(
          List.of(
              row.id(), headline.state().text(), row.status().health(), problem, headline.data()));
    }
    if (rows.isEmpty()) {
      out.line("no AerospikeCluster found");
    } else {
      out.table("", table);
    }
    out.flush();
  }

  /** Returns the JSON form. Scripts rely on its fields, so never rename or remove a field. */
  public JsonObject document() {
    return JsonObject.of(
        "clusters",
        JsonArray.of(
            rows.stream().map(row -> StatusDocument.resource(row.object()).build()).toList()));
  }
}
