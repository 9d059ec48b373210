package io.acko.adapters.cli.importer;

import java.util.ArrayList;
import java.util.List;

/**
 * Changes the entries of an {@code aerospike.conf} in place, and records a note for each decision.
 */
final class ConfEditor {
  private final List<ConfImport.Note> notes = new ArrayList<>();

  List<ConfImport.Note> notes() {
    return List.copyOf(notes);
  }

  void move(ConfEntry from, String name, ConfEntry to, String newName) {
    from.all(name).forEach(old -> replace(from, old, to, old.as(newName, old.value())));
  }

  void replace(ConfEntry from, ConfEntry old, ConfEntry to, ConfEntry replacement) {
    remove(from, old, "now " + replacement.text());
    to.children().add(replacement);
  }

  /** Adds a setting to a section, or replaces the values that the setting already has there. */
  void set(ConfEntry section, ConfEntry setting, String why) {
    String decision = "now " + setting.text() + ", because " + why;
    if (!section.has(setting.name())) {
      add(section, setting, why);
      return;
    }
    removeAll(section, setting.name(), decision);
    section.children().add(setting);
  }

  /** Adds a setting unless the section has it. */
  void add(ConfEntry section, ConfEntry setting, String why) {
    if (!section.has(setting.name())) {
      section.children().add(setting);
      note(setting, "added, because " + why);
    }
  }

  void removeAll(ConfEntry section, String name, String decision) {
    section.all(name).forEach(entry -> remove(section, entry, decision));
  }

  void remove(ConfEntry section, ConfEntry entry, String decision) {
    section.children().remove(entry);
    note(entry, decision);
  }

  void note(ConfEntry entry, String decision) {
    notes.add(
        new ConfImport.Note(
            entry.line(),
            Placeholders.unmask(entry.text() + ": " + decision),
            /* isError= */ false));
  }

  /** Records a decision about the whole cluster. */
  void note(String decision) {
    notes.add(new ConfImport.Note(0, decision, /* isError= */ false));
  }

  /** Records the first error of a line. Further errors there are usually its consequences. */
  void reject(ConfEntry entry, String problem) {
    if (!hasRejected(entry.line())) {
      notes.add(
          new ConfImport.Note(
              entry.line(),
              Placeholders.unmask(entry.text() + ": " + problem),
              /* isError= */ true));
    }
  }

  /** Records an error of the whole file. */
  void reject(String problem) {
    notes.add(new ConfImport.Note(0, problem, /* isError= */ true));
  }

  boolean hasRejected(int line) {
    return notes.stream().anyMatch(note -> note.isError() && note.line() == line);
  }
}
