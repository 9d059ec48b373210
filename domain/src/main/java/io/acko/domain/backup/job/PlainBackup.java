package io.acko.domain.backup.job;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.backup.job.AbsctlConfig.Files;
import io.acko.domain.failure.Reading;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.RelativePath;
import io.acko.domain.status.BackupSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A backup that was made without the operator, directly with Aerospike's tools asbackup or absctl.
 * It has no {@code manifest.json}. Its files are in the source directory of the restore, or in the
 * direct subdirectories.
 */
record PlainBackup(List<Files> namespaces) {
  private static final Pattern HEADER = Pattern.compile("Version [^\n]*\n# namespace ([^\n]+)");
  private static final String WARNING =
      "The files have no manifest. Not verified: that the backup is complete, that its files are unchanged, and that the namespaces have room. Compare the number of restored records with the old cluster";

  /**
   * Returns the backup, which has no namespaces if no files were found. The result is unknown if
   * the files do not form a single plain backup.
   */
  static Reading<PlainBackup> read(JobFacts facts, String url) {
    // read-store.sh lists the files in "plain". If line N names an .asb file, the script stores the
    // start of that file in "headers/N".
    List<String> paths = facts.lines("plain");
    if (paths.stream()
        .anyMatch(
            path ->
                path.startsWith(PersistedKey.BACKUP_OWNER.key())
                    || path.startsWith(PersistedKey.BACKUP_MANIFEST.key()))) {
      return new Reading.Unknown<>(
          url
              + " is the directory of a single backup that the operator made. Move its name from prefix to backupId");
    }
    if (paths.stream().anyMatch(path -> path.endsWith(".asb") && !RelativePath.isValid(path))) {
      return new Reading.Unknown<>(
          url + " lists an .asb file with an invalid path. Rename or remove the file");
    }
    List<Files> found =
        IntStream.range(0, paths.size())
            .filter(line -> paths.get(line).endsWith(".asb"))
            .mapToObj(line -> files(url, paths.get(line), facts.text("headers/" + line)))
            .distinct()
            .sorted(Comparator.comparing(Files::namespace))
            .toList();
    int namespaces = Set.copyOf(found.stream().map(Files::namespace).toList()).size();
    int directories = Set.copyOf(found.stream().map(Files::directory).toList()).size();
    if (namespaces < found.size() || directories < found.size()) {
      return new Reading.Unknown<>(
          url + " mixes several backups. Give each namespace one directory with one backup");
    }
    return new Reading.Known<>(new PlainBackup(found));
  }

  /**
   * Takes the namespace of a file from its header. The header of a compressed file cannot be read,
   * so the name of its directory is used instead.
   */
  private static Files files(String url, String path, String start) {
    String directory = path.substring(0, path.lastIndexOf('/') + 1);
    Matcher header = HEADER.matcher(start);
    if (header.lookingAt()) {
      return new Files(header.group(1), directory, /* compressed= */ false);
    }
    String[] parts = (url + "/" + path).split("/", -1);
    return new Files(parts[parts.length - 2], directory, /* compressed= */ true);
  }

  BackupSummary summary() {
    List<BackupSummary.Namespace> unmeasured =
        namespaces.stream()
            .map(files -> new BackupSummary.Namespace(files.namespace(), 0, 0))
            .toList();
    return new BackupSummary(
        BackupId.PLAIN,
        /* location= */ "",
        /* serverVersion= */ "",
        /* records= */ 0,
        /* sizeBytes= */ 0,
        unmeasured,
        List.of(WARNING));
  }
}
