package io.acko.adapters.testkit.controlplane;

import org.jspecify.annotations.Nullable;

/** A control plane that several tests share. Startup is attempted only once. */
final class SharedControlPlane implements AutoCloseable {
  private ControlPlaneSelector.@Nullable Outcome outcome;
  private @Nullable RuntimeException failure;

  /** Returns the control plane, or skips or fails the test if there is none. */
  synchronized ControlPlane require() {
    return switch (outcome()) {
      case ControlPlaneSelector.Outcome.Running(ControlPlane controlPlane) -> controlPlane;
      case ControlPlaneSelector.Outcome.Absent(String reason) ->
          throw MissingPrerequisite.controlPlane(reason);
    };
  }

  synchronized void restore() {
    if (outcome instanceof ControlPlaneSelector.Outcome.Running(ControlPlane controlPlane)) {
      controlPlane.restore();
    }
  }

  private ControlPlaneSelector.Outcome outcome() {
    if (failure != null) {
      throw new IllegalStateException(
          "The control plane failed to start in an earlier test", failure);
    }
    if (outcome == null) {
      outcome = tryToStart();
    }
    return outcome;
  }

  private ControlPlaneSelector.Outcome tryToStart() {
    long start = System.nanoTime();
    try {
      ControlPlaneSelector.Outcome tried = ControlPlaneSelector.start();
      announce(tried, (System.nanoTime() - start) / 1_000_000);
      return tried;
    } catch (RuntimeException problem) {
      failure = problem;
      throw problem;
    }
  }

  private static void announce(ControlPlaneSelector.Outcome tried, long millis) {
    switch (tried) {
      case ControlPlaneSelector.Outcome.Running(ControlPlane controlPlane) ->
          System.err.println(
              "control plane: " + controlPlane.description() + ", ready after " + millis + " ms");
      case ControlPlaneSelector.Outcome.Absent(String reason) -> System.err.println(boxed(reason));
    }
  }

  private static String boxed(String reason) {
    String what = ControlPlaneSettings.required() ? "FAIL" : "ARE SKIPPED";
    String text = "NO CONTROL PLANE, tests that need one " + what + ": " + reason;
    String edge = "+" + "-".repeat(text.length() + 2) + "+";
    return "%n%s%n| %s |%n%s%n".formatted(edge, text, edge);
  }

  @Override
  public synchronized void close() {
    if (outcome instanceof ControlPlaneSelector.Outcome.Running(ControlPlane controlPlane)) {
      controlPlane.close();
    }
  }
}
