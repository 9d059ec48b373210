package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.bootstrap.lifecycle.SystemTimeSource;
import io.acko.bootstrap.wiring.CommandLineModule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests what makes a command start quickly. */
class StartupTest {
  @Test
  void inspectsOnlyTheCommandThatIsCalled() {
    CommandLineModule module =
        new CommandLineModule(Map.of(), InputStream.nullInputStream(), new SystemTimeSource());

    Map<String, CommandLine> commands = Main.commandLine(module, "validate", "-").getSubcommands();

    assertThat(commands.keySet()).isEqualTo(Main.commandLine().getSubcommands().keySet());
    assertThat(commands.values())
        .filteredOn(command -> command.getCommandSpec().findOption("--filename") != null)
        .extracting(CommandLine::getCommandName)
        .containsExactly("validate");
  }

  /** A command that failed early would leave its classes out of the archive. */
  @Test
  void noCommandOfTheTrainingRejectsItsInput(@TempDir Path folder) throws IOException {
    // The plan ends with 7, because an offline plan does not know how full the cluster is.
    // The status ends with 1, because no API server answers.
    assertThat(ClassArchiveTraining.run(folder)).containsExactly(0, 0, 0, 0, 0, 7, 1);
  }
}
