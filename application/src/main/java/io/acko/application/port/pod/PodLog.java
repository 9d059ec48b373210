package io.acko.application.port.pod;

/** The log of the container in which the agent runs. */
public interface PodLog {
  void say(String line);
}
