package io.acko.bootstrap;

import com.google.inject.Inject;
import com.google.inject.Module;
import com.google.inject.util.Modules;
import io.acko.adapters.wiring.Injectors;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.queue.ReconcileLoop;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.lifecycle.Operator;
import io.acko.bootstrap.wiring.OperatorModule;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Wires the operator as {@code acko run} does, with a test clock. */
public final class Wiring {
  private Wiring() {}

  public static Operator operator(Map<Setting, String> given, TimeSource clock) {
    return wire(given, clock).operator();
  }

  /** An operator with its reconcile loop, whose queue tests can wait for. */
  public record Wired(Operator operator, ReconcileLoop loop) {
    @Inject
    public Wired {}
  }

  /** Wires an operator without starting it. */
  public static Wired wire(Map<Setting, String> given, TimeSource clock, Module... overrides) {
    return Injectors.wire(
        Modules.combine(
            new OperatorModule(OperatorSettings.read(given), Operator.newIdentity(), clock),
            binder -> binder.bind(Wired.class)),
        List.of(overrides),
        Wired.class);
  }

  /** Runs a command, asserts that it succeeds and returns its output. */
  public static String run(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line = Main.commandLine();
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    if (line.execute(words) != 0) {
      throw new AssertionError(err.toString());
    }
    return out.toString();
  }
}
