package io.acko.bootstrap.config;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import ch.qos.logback.core.encoder.JsonEscapeUtil;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import io.acko.adapters.ui.text.SafeText;
import java.io.Console;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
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
    // This logger would warn at every start that our API version is v1alpha1.
    context
        .getLogger("io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils")
        .setLevel(Level.ERROR);
    // This logger would print a stack trace at each retry. The operator reports the same error
    // once, in one sentence.
    context
        .getLogger("io.fabric8.kubernetes.client.informers.impl.cache.Reflector")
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
      return textEncoder("%d{HH:mm:ss.SSS} %-5level %msg %kvp%n", context);
    }
    JsonLineEncoder json = new JsonLineEncoder();
    json.setContext(context);
    json.start();
    return json;
  }

  static Encoder<ILoggingEvent> textEncoder(String pattern, LoggerContext context) {
    SafeLogLayout layout = new SafeLogLayout();
    layout.setContext(context);
    layout.setPattern(pattern);
    layout.start();
    LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
    encoder.setContext(context);
    encoder.setLayout(layout);
    encoder.start();
    return encoder;
  }

  /** Writes one flat JSON object per line, with the keys of controller-runtime's logger. */
  private static final class JsonLineEncoder extends EncoderBase<ILoggingEvent> {
    @Override
    public byte[] encode(ILoggingEvent event) {
      StringJoiner line = new StringJoiner(",", "{", "}\n");
      line.add(member("level", event.getLevel().toString().toLowerCase(Locale.ROOT)));
      line.add(member("ts", event.getInstant()));
      line.add(member("logger", event.getLoggerName()));
      line.add(member("msg", event.getFormattedMessage()));
      for (KeyValuePair pair : Optional.ofNullable(event.getKeyValuePairs()).orElse(List.of())) {
        line.add(member(pair.key, pair.value));
      }
      if (event.getThrowableProxy() != null) {
        line.add(member("stacktrace", ThrowableProxyUtil.asString(event.getThrowableProxy())));
      }
      return SafeText.escape(line.toString()).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] headerBytes() {
      return new byte[0];
    }

    @Override
    public byte[] footerBytes() {
      return new byte[0];
    }

    private static String member(String key, Object value) {
      return '"' + key + "\":\"" + JsonEscapeUtil.jsonEscapeString(String.valueOf(value)) + '"';
    }
  }
}
