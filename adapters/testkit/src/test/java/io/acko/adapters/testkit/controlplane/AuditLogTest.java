package io.acko.adapters.testkit.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
  private static final String FIRST = line("create");
  private static final String SECOND = line("patch");

  @Test
  void markAtAnyByteGivesTheCompleteLinesAfterIt(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("audit.log");
    AuditLog log = new AuditLog(new AuditFile(file), AuditLogTest::unreachable);

    for (int written = 0; written <= FIRST.length(); written++) {
      Files.writeString(file, FIRST.substring(0, written));
      AuditLog.Mark mark = log.mark();
      Files.writeString(file, FIRST + SECOND + FIRST.substring(0, FIRST.length() / 2));

      assertThat(log.entriesAfter(mark))
          .extracting(AuditEntry::verb)
          .containsExactly(
              written == 0 ? new String[] {"create", "patch"} : new String[] {"patch"});
    }
  }

  private static String line(String verb) {
    return "{\"stage\":\"ResponseComplete\",\"verb\":\"%s\",\"stageTimestamp\":\"%s\"}\n"
        .formatted(verb, Instant.EPOCH);
  }

  private static void unreachable(String path) {
    throw new IllegalStateException("No API server responds to " + path);
  }
}
