package io.acko.domain.spec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.HostileText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellWordTest {
  @Test
  void bashReadsEachTextAsOneUnchangedWord(@TempDir Path directory) throws Exception {
    String words = HostileText.ALL.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    Files.writeString(directory.resolve("script"), "printf '%s\\0' " + words);
    Process bash =
        new ProcessBuilder("bash", "script")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    assertThat(new String(bash.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo(String.join("\0", HostileText.ALL) + "\0");
  }
}
