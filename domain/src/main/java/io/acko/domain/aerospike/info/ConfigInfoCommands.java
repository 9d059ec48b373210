package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.diff.SetConfigCommand;
import java.util.Locale;

/** Info commands that read and change the configuration of a running server. */
public final class ConfigInfoCommands {

  private ConfigInfoCommands() {}

  /** Returns the command that reads a context. Log levels are returned in lowercase. */
  public static InfoCommand<InfoFields> getConfig(GetConfigContext context) {
    return switch (context) {
      case GetConfigContext.Service _ -> getConfig("service");
      case GetConfigContext.Network _ -> getConfig("network");
      case GetConfigContext.Namespace(String name) -> getConfig("namespace;namespace=" + name);
      // get-config has no context for logging. The response is misc:INFO;alloc:INFO;...
      case GetConfigContext.LogSink(int id) ->
          new InfoCommand<>(
              "log/" + id,
              text -> InfoFields.read(text.replace(':', '=').toLowerCase(Locale.ROOT), ';'));
    };
  }

  private static InfoCommand<InfoFields> getConfig(String context) {
    return new InfoCommand<>("get-config:context=" + context, text -> InfoFields.read(text, ';'));
  }

  /**
   * Returns the command that changes one parameter or log level. The server also responds {@code
   * ok} to some invalid values, so the caller must read the value back.
   */
  public static InfoCommand<OkResponse> change(SetConfigCommand command) {
    return new InfoCommand<>(command.text(), InfoValueParser::ok);
  }
}
