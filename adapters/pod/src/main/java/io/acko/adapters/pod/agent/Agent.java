package io.acko.adapters.pod.agent;

import io.acko.application.pod.PodPorts;
import io.acko.domain.manifest.AgentRuntime;
import io.acko.domain.pod.AgentCommand;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.PodVariables;
import io.acko.domain.pod.start.OrderLines;
import io.acko.domain.pod.start.StartOrder;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the command line and the environment, and runs the command. */
final class Agent {
  static final int SUCCEEDED = 0;
  static final int FAILED = 1;
  static final int WRONG_USE = 2;

  static final String LOG_PREFIX = "aerospike-agent: ";

  private static final String POD_NAME = "POD_NAME";

  /** The init containers do not get the port, and take the addresses of servers from elsewhere. */
  private static final int NO_PORT = 0;

  private final Map<String, String> variables;
  private final PodPorts ports;
  private final InputStream in;
  private final PrintStream out;

  /**
   * Creates the agent.
   *
   * @param in has the requests of the supervisor
   * @param out gets the order and the reports for the supervisor, and nothing else
   */
  Agent(
      Map<String, String> variables,
      Function<PodIdentity, PodPorts> portsOf,
      InputStream in,
      PrintStream out) {
    this.variables = Map.copyOf(variables);
    this.in = in;
    this.out = out;
    ports =
        portsOf.apply(
            new PodIdentity(
                variables.getOrDefault(POD_NAME, ""),
                port(variables, AgentRuntime.PORT_VARIABLE).orElse(NO_PORT),
                port(variables, PodVariables.ADMIN_PORT),
                port(variables, PodVariables.AGENT_PORT)));
  }

  private static Optional<Integer> port(Map<String, String> variables, String name) {
    return Optional.ofNullable(variables.get(name))
        .filter(text -> text.matches("[0-9]{1,5}"))
        .map(Integer::valueOf);
  }

  /** Returns the exit code. Threads may still run then, so the caller must end the process. */
  int run(List<String> words) throws InterruptedException {
    Optional<AgentCommand> command = words.stream().findFirst().flatMap(AgentCommand::of);
    if (command.isEmpty()) {
      return refuse(
          "the first argument must be one of "
              + Stream.of(AgentCommand.values()).map(AgentCommand::word).toList());
    }
    List<String> arguments = words.subList(1, words.size());
    if (command.get().reportsState()) {
      StatePort.open(
          ports,
          variables.getOrDefault(PodVariables.AGENT_ADDRESS, "0.0.0.0"),
          /* hasServer= */ command.get() == AgentCommand.WATCH);
    }
    return switch (command.get()) {
      case WRITE_CONF -> InitContainers.writeConf(ports, variables);
      case PREPARE_VOLUMES -> InitContainers.prepareVolumes(ports, variables);
      case AWAIT_VOLUMES -> InitContainers.awaitVolumes(ports);
      case REFILL -> InitContainers.refill(ports, arguments);
      case PREPARE -> withServer(() -> Prepare.run(ports, out));
      case WATCH -> withOrder(arguments, order -> new Watch(ports, order, in, out).run());
      case LEAVE -> leave(String.join(" ", arguments));
      case AFTER_SHUTDOWN -> withOrder(arguments, order -> Stop.afterShutdown(ports, order));
    };
  }

  private int leave(String seconds) throws InterruptedException {
    return seconds.matches("[0-9]{1,5}")
        ? withServer(() -> Stop.leave(ports, Duration.ofSeconds(Long.parseLong(seconds))))
        : refuse("the argument must be the longest wait in seconds");
  }

  private interface ServerCommand {
    int run() throws InterruptedException;
  }

  private interface OrderedCommand {
    int run(StartOrder.StartServer order) throws InterruptedException;
  }

  /** Without its name and port, a pod would misjudge which servers run and whose a witness is. */
  private int withServer(ServerCommand command) throws InterruptedException {
    return ports.pod().name().isEmpty() || ports.pod().servicePort() == NO_PORT
        ? refuse(
            "the variables " + POD_NAME + " and " + AgentRuntime.PORT_VARIABLE + " must be set")
        : command.run();
  }

  private int withOrder(List<String> lines, OrderedCommand command) throws InterruptedException {
    Optional<StartOrder.StartServer> order = OrderLines.parse(lines);
    return order.isEmpty()
        ? refuse("the arguments must be the lines that the command prepare has printed")
        : withServer(() -> command.run(order.get()));
  }

  private int refuse(String why) {
    ports.log().say(LOG_PREFIX + why);
    return WRONG_USE;
  }
}
