package io.acko.adapters.simulation.aerospike.info;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.simulation.aerospike.data.SystemMetadata.Module;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Collectors;

/** Info commands for UDF modules, which are stored but never run. */
final class UdfModules {
  private final Mesh mesh;
  private final Server server;

  UdfModules(Mesh mesh, Server server) {
    this.mesh = mesh;
    this.server = server;
  }

  void addTo(Commands commands) {
    commands
        .add("udf-list", _ -> list())
        .add("udf-get", this::get)
        .add("udf-put", this::put)
        .add("udf-remove", this::remove);
  }

  private String list() {
    return server.metadata().entries(Module.UDF).stream()
        .map(entry -> "filename=" + entry.key() + ",hash=" + hash(entry.value()) + ",type=LUA;")
        .collect(Collectors.joining());
  }

  private static String hash(String content) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-1");
      return HexFormat.of().formatHex(digest.digest(Base64.getDecoder().decode(content)));
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("every Java platform has SHA-1", missing);
    }
  }

  private String get(Command command) {
    String name = command.parameter("filename").orElse("");
    if (name.isEmpty() || name.contains("/")) {
      return "error=invalid_filename";
    }
    return server
        .metadata()
        .get(Module.UDF, name)
        .map(content -> "type=LUA;content=" + content + ";")
        .orElse("error=not_found");
  }

  private String put(Command command) {
    String content = command.parameter("content").orElse("");
    if (!command.parameter("content-len").orElse("").equals(Integer.toString(content.length()))) {
      return "error=invalid_content_len";
    }
    String name = command.parameter("filename").orElse("");
    try {
      Optional<String> problem = problem(new String(Base64.getDecoder().decode(content), UTF_8));
      if (problem.isPresent()) {
        String message = Base64.getEncoder().encodeToString(problem.get().getBytes(UTF_8));
        return "error=compile_error;file=" + name + ";line=1;message=" + message;
      }
    } catch (IllegalArgumentException _) {
      return "error=invalid_base64";
    }
    mesh.setMetadata(server, Module.UDF, name, Optional.of(content));
    return "ok";
  }

  /** Checks only that brackets are balanced. */
  private static Optional<String> problem(String lua) {
    Deque<Character> open = new ArrayDeque<>();
    for (int i = 0; i < lua.length(); i++) {
      char c = lua.charAt(i);
      if ("([{".indexOf(c) >= 0) {
        open.push(c);
      } else if (")]}".indexOf(c) >= 0) {
        boolean closes = !open.isEmpty() && "([{".indexOf(open.pop()) == ")]}".indexOf(c);
        if (!closes) {
          return Optional.of("unexpected symbol near '" + c + "'");
        }
      }
    }
    return open.isEmpty() ? Optional.empty() : Optional.of("symbol expected near '<eof>'");
  }

  private String remove(Command command) {
    mesh.setMetadata(
        server, Module.UDF, command.parameter("filename").orElse(""), Optional.empty());
    return "ok";
  }
}
