package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Generates the command reference from the help of every command. */
class CommandReferenceTest {
  private static final Path PAGE = Path.of("docs/reference/commands.md");

  @Test
  void commandReferenceIsUpToDate() throws IOException {
    CommandLine acko = Main.commandLine().setUsageHelpAutoWidth(false).setUsageHelpWidth(100);
    StringBuilder page =
        new StringBuilder(
            """
            # Commands

            Generated from `acko COMMAND --help`. See [Command line](../guide/cli.md) for installation and an introduction.
            """);
    page.append(help(acko));
    appendSubcommands(page, "acko", acko);

    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(PAGE, page);
    }
    assertThat(Files.readString(PAGE))
        .as("%s is out of date; regenerate it with -Dpages.write=true", PAGE)
        .isEqualTo(page.toString());
  }

  /** Appends the commands that the help lists, without the hidden ones. */
  private static void appendSubcommands(StringBuilder page, String path, CommandLine parent) {
    for (String name : new TreeSet<>(parent.getHelp().subcommands().keySet())) {
      CommandLine command = parent.getSubcommands().get(name);
      page.append("\n## " + path + " " + name + "\n" + help(command));
      appendSubcommands(page, path + " " + name, command);
    }
  }

  private static String help(CommandLine command) {
    return "\n```text\n" + command.getUsageMessage(Ansi.OFF) + "```\n";
  }
}
