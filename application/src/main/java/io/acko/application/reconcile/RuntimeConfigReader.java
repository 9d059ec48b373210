package io.acko.application.reconcile;

import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedRuntimeConfig;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.state.dynamicconfig.GetConfigQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the current configuration of running Aerospike nodes with get-config. */
public final class RuntimeConfigReader {
  private RuntimeConfigReader() {}

  /** Sends one request per configuration context, each with the given timeout. */
  public static ObservedRuntimeConfig read(
      AerospikeCommander commander, GetConfigQuery query, Duration timeout) {
    SortedMap<String, SortedMap<String, Reading<String>>> all = new TreeMap<>();
    List<GetConfigContext> contexts =
        query.settings().stream().map(DynamicSetting::context).distinct().toList();
    for (GetConfigContext context : contexts) {
      List<DynamicSetting> settings =
          query.settings().stream().filter(setting -> setting.context().equals(context)).toList();
      Map<String, Reading<InfoFields>> responses =
          commander.getConfig(query.nodes(), context, timeout);
      responses.forEach(
          (pod, fields) -> {
            SortedMap<String, Reading<String>> values =
                all.computeIfAbsent(pod, _ -> new TreeMap<>());
            settings.forEach(
                setting -> values.put(setting.commandPrefix(), fields.flatMap(setting::in)));
          });
    }
    return new ObservedRuntimeConfig(all);
  }
}
