package io.acko.adapters.pod.agent;

import io.acko.adapters.pod.LinuxPorts;
import io.acko.domain.pod.AgentCommand;
import java.util.List;

/** Runs one {@link AgentCommand}. The log goes to the standard error stream. */
public final class AgentMain {
  private AgentMain() {}

  public static void main(String[] arguments) throws InterruptedException {
    // Without one of its threads, the agent would look healthy and leave a job undone.
    Thread.setDefaultUncaughtExceptionHandler(AgentMain::crash);
    Agent agent =
        new Agent(System.getenv(), pod -> LinuxPorts.of(pod, System.err), System.in, System.out);
    System.exit(agent.run(List.of(arguments)));
  }

  private static void crash(Thread thread, Throwable cause) {
    try {
      System.err.println(Jobs.failure(thread.getName(), cause));
    } finally {
      Runtime.getRuntime().halt(Agent.FAILED);
    }
  }
}
