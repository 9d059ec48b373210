package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.diff.SetConfigCommand;

/** Info commands that read and change the configuration of a running server. */
public final class ConfigInfoCommands {

  private ConfigInfoCommands() {}

  /** Returns the {@code get-config} command for a context. */
  public static InfoCommand<InfoFields> getConfig(GetConfigContext context) {
    return new InfoCommand<>(
        "get-config:context=" + context.text(), text -> InfoFields.read(text, ';'));
  }

  /**
   * Returns the command that changes one parameter or log level. The server also responds {@code
   * ok} to some invalid values, so the caller must read the value back.
   */
  public static InfoCommand<OkResponse> change(SetConfigCommand command) {
    return new InfoCommand<>(command.text(), InfoValueParser::ok);
  }
}
