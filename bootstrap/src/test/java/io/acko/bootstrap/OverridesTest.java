package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import io.acko.adapters.wiring.BuiltIn;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.runtime.AerospikeInfoReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's modules in the real operator. Wiring contacts no API server. */
class OverridesTest {
  static final String KUBECONFIG =
      """
      apiVersion: v1
      kind: Config
      current-context: none
      clusters: [{name: none, cluster: {server: "http://127.0.0.1:1"}}]
      contexts: [{name: none, context: {cluster: none}}]
      """;

  @Test
  @Tag("full")
  void runPassesTheRealAdaptersToAModuleThatReplacesThem(@TempDir Path folder) throws IOException {
    Path kubeconfig = Files.writeString(folder.resolve("config"), KUBECONFIG);
    List<Object> adapters = new ArrayList<>();
    AbstractModule module =
        new AbstractModule() {
          @Provides
          EventRecorder linked(@BuiltIn EventRecorder real) {
            adapters.add(real);
            return real;
          }

          @Provides
          AerospikeInfoReader provided(@BuiltIn AerospikeInfoReader real) {
            adapters.add(real);
            return real;
          }

          @Provides
          LiveVersionReader constructed(@BuiltIn LiveVersionReader real) {
            adapters.add(real);
            return real;
          }

          @Provides
          @Singleton
          Runnable failure() {
            throw new IllegalStateException("ends the command before the operator starts");
          }
        };

    assertThat(Main.run(new String[] {"run", "--kubeconfig=" + kubeconfig}, module)).isEqualTo(1);
    assertThat(adapters)
        .extracting(adapter -> adapter.getClass().getSimpleName())
        .contains("KubernetesEventRecorder", "InfoProtocolReader", "KubernetesLiveVersionReader");
  }
}
