package io.acko.domain.aerospike.info;

import io.acko.domain.api.Provisional;

/**
 * An info command that changes one value on a running server, until the server restarts.
 *
 * <p>Each command has only one parameter. If a command had several parameters, the server would
 * apply only one of them and still respond {@code ok} (server 8.1.2).
 */
@Provisional(only = "text")
public record SetConfigCommand(InfoText command) {
  /** Returns the command that sets a parameter. For a log sink, {@code name} is a log context. */
  public static SetConfigCommand of(GetConfigContext context, String name, Object value) {
    InfoText start =
        switch (context) {
          case GetConfigContext.Service _ -> InfoText.of("set-config:context=service");
          case GetConfigContext.Network _ -> InfoText.of("set-config:context=network");
          case GetConfigContext.Namespace(String namespace) ->
              InfoText.of("set-config:context=namespace;namespace=%s", namespace);
          case GetConfigContext.LogSink(int id) -> InfoText.of("log-set:id=%s", id);
        };
    return new SetConfigCommand(start.with(name, value));
  }

  /** Returns the command that applies an assignment such as {@code any=info} to a log sink. */
  public static SetConfigCommand logLevel(int sink, String assignment) {
    return new SetConfigCommand(InfoText.of("log-set:id=%s;%s", sink, assignment));
  }

  /** Returns the command without a line terminator. */
  public String text() {
    return command.text();
  }
}
