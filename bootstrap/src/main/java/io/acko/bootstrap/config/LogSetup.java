package io.acko.bootstrap.config;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.JsonEscapeUtil;
import java.io.Console;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

/** Configures logging to standard output, as text or JSON. */
public final class LogSetup {
  private LogSetup() {}

  public static void apply(OperatorSettings settings) {
    if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
      return;
    }
    context.reset();
    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setContext(context);
    console.setEncoder(encoder(settings.logFormat(), context));
    console.start();
    Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.WARN);
    root.addAppender(console);
    // Warns at every start that the kinds are v1alpha1, which they are.
    context
        .getLogger("io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils")
        .setLevel(Level.ERROR);
    context.getLogger("io.acko").setLevel(Level.toLevel(settings.logLevel().name()));
  }

  public static Encoder<ILoggingEvent> encoder(
      OperatorSettings.LogFormat format, LoggerContext context) {
    boolean text =
        switch (format) {
          case TEXT -> true;
          case JSON -> false;
          case AUTO ->
              Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
        };
    if (text) {
      PatternLayoutEncoder pattern = new PatternLayoutEncoder();
      pattern.setContext(context);
      pattern.setPattern("%d{HH:mm:ss.SSS} %-5level %msg %kvp%n");
      pattern.start();
      return pattern;
    }
    JsonEncoder json = new FlatJson();
    json.setContext(context);
    // The sentence itself once, without what is the same in every line or only of use to
    // programmers.
    json.setWithFormattedMessage(true);
    json.setWithMessage(false);
    json.setWithArguments(false);
    json.setWithSequenceNumber(false);
    json.setWithNanoseconds(false);
    json.setWithContext(false);
    json.setWithMDC(false);
    json.setWithKVPList(false);
    json.start();
    return json;
  }

  /** Keys such as {@code cluster} are members of the line: no filter finds them in a list. */
  private static final class FlatJson extends JsonEncoder {
    @Override
    protected void appendCustomFields(StringBuilder line, ILoggingEvent event) {
      for (KeyValuePair pair : Optional.ofNullable(event.getKeyValuePairs()).orElse(List.of())) {
        appenderMember(
            line.append(','),
            pair.key,
            JsonEscapeUtil.jsonEscapeString(String.valueOf(pair.value)));
      }
    }
  }
}
