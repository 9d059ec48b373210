package io.acko.adapters.testkit.aerospike;

import java.util.List;

/**
 * Builds the body of an info response from the body of its request.
 *
 * <p>Like a real server, it ignores a last command without a line ending and treats an empty line
 * as a command.
 */
final class InfoResponseBody {

  /** For an empty request, a real server returns the results of these commands, in this order. */
  private static final List<String> SUMMARY =
      List.of(
          "features",
          "node",
          "compatibility-id",
          "edition",
          "build_ee_sha",
          "build_sha",
          "build_arch",
          "build_time",
          "build_os",
          "build",
          "version",
          "statistics",
          "services-alumni",
          "services",
          "partition-generation");

  private InfoResponseBody() {}

  static String respond(String request, InfoResponder answers) {
    StringBuilder response = new StringBuilder();
    if (request.isEmpty()) {
      SUMMARY.forEach(name -> append(response, name, answers));
      return response.toString();
    }
    int from = 0;
    int end = request.indexOf('\n');
    while (end >= 0) {
      append(response, request.substring(from, end), answers);
      from = end + 1;
      end = request.indexOf('\n', from);
    }
    return response.toString();
  }

  private static void append(StringBuilder response, String command, InfoResponder answers) {
    response.append(command).append('\t').append(answers.answer(command)).append('\n');
  }
}
