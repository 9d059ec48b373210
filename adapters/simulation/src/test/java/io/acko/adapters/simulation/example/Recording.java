package io.acko.adapters.simulation.example;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Info responses by pod and command, stored as tab-separated text. */
record Recording(SortedMap<String, SortedMap<String, String>> answers) {

  static Recording empty() {
    return new Recording(new TreeMap<>());
  }

  static Recording of(List<String> lines) {
    Recording recording = empty();
    for (String line : lines) {
      String[] columns = line.split("\t", -1);
      recording.note(columns[0], columns[1], columns[2]);
    }
    return recording;
  }

  void note(String pod, String command, String response) {
    answers.computeIfAbsent(pod, _ -> new TreeMap<>()).put(command, response);
  }

  List<String> text() {
    return answers.entrySet().stream()
        .flatMap(
            pod ->
                pod.getValue().entrySet().stream()
                    .map(one -> String.join("\t", pod.getKey(), one.getKey(), one.getValue())))
        .toList();
  }

  Optional<SortedMap<String, String>> of(String pod) {
    return Optional.ofNullable(answers.get(pod));
  }

  Recording without(String pod) {
    SortedMap<String, SortedMap<String, String>> rest = new TreeMap<>(answers);
    rest.remove(pod);
    return new Recording(rest);
  }
}
