package io.acko.bootstrap.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Makes the tables of {@code docs/figures.md}, by the launcher that users have. */
@WithControlPlane
@EnabledIfSystemProperty(named = "benchmark", matches = "true")
class FiguresIT {

  @Test
  void printsTheFigures(ControlPlane controlPlane) throws IOException, InterruptedException {
    String credentials = "--kubeconfig=" + controlPlane.kubeconfig();

    acko("bench", credentials, "--clusters=50");
    acko("bench", credentials);
  }

  private void acko(String... words) throws IOException, InterruptedException {
    ProcessBuilder command = new ProcessBuilder("bin/acko").redirectErrorStream(true);
    command.command().addAll(List.of(words));
    Process process = command.start();
    process.inputReader().lines().forEach(System.out::println);
    assertThat(process.waitFor()).isZero();
  }
}
