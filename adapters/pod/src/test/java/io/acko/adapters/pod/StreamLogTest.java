package io.acko.adapters.pod;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.contracts.PodLogContract;
import io.acko.application.port.pod.PodLog;
import io.acko.domain.pod.PodIdentity;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/** The stream is like the output of a container without a locale: buffered, and in ASCII. */
class StreamLogTest extends PodLogContract {
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final PrintStream stream =
      new PrintStream(new BufferedOutputStream(output), false, US_ASCII);

  @Override
  protected PodLog log() {
    return LinuxPorts.of(new PodIdentity("demo-0-0", 0, Optional.empty()), stream).log();
  }

  @Override
  protected List<String> lines() {
    return output.toString(UTF_8).lines().toList();
  }
}
