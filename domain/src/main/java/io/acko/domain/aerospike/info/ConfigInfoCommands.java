package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.diff.SetConfigCommand;

/** What a running server is set to, and how it is set to something else. */
public final class ConfigInfoCommands {

  private ConfigInfoCommands() {}

  /** All settings of one part. */
  public static InfoCommand<InfoFields> getConfig(ConfigContext context) {
    return new InfoCommand<>(
        "get-config:context=" + context.text(), text -> InfoFields.read(text, ';'));
  }

  /**
   * Gives one setting or log level another value. {@code ok} means little: servers take some wrong
   * values for 0, and of several settings only one. Only reading back shows what was taken.
   */
  public static InfoCommand<OkResponse> change(SetConfigCommand command) {
    return new InfoCommand<>(command.text(), InfoValueParser::ok);
  }
}
