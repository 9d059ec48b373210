package io.acko.domain.server.info;

import io.acko.domain.server.change.LiveCommand;

/** What a running server is set to, and how it is set to something else. */
public final class ConfigurationCommands {

  private ConfigurationCommands() {}

  /** All settings of one part. */
  public static Command<Fields> getConfig(ConfigContext context) {
    return new Command<>("get-config:context=" + context.text(), text -> Fields.read(text, ';'));
  }

  /**
   * Gives one setting or log level another value. {@code ok} means little: servers take some wrong
   * values for 0, and of several settings only one. Only reading back shows what was taken.
   */
  public static Command<Acknowledgement> change(LiveCommand command) {
    return new Command<>(command.text(), Texts::ok);
  }
}
