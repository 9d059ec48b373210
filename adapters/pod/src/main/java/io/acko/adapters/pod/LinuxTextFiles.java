package io.acko.adapters.pod;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.application.port.pod.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** The text files of the container, in UTF-8. */
final class LinuxTextFiles implements TextFiles {
  /** Twice the limit of a ConfigMap. A larger file is none of ours, and could fill the heap. */
  static final int MAX_BYTES = 2 << 20;

  @Override
  public Optional<String> read(String path) {
    try (InputStream in = Files.newInputStream(Path.of(path))) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      return bytes.length > MAX_BYTES ? Optional.empty() : Optional.of(new String(bytes, UTF_8));
    } catch (IOException | InvalidPathException _) {
      return Optional.empty();
    }
  }

  @Override
  public boolean exists(String path) {
    try {
      return Files.exists(Path.of(path));
    } catch (InvalidPathException _) {
      return false;
    }
  }

  @Override
  public boolean write(String path, String text) {
    return FileChange.succeeds(path, file -> Files.write(file, text.getBytes(UTF_8)));
  }

  @Override
  public boolean replace(String path, String text) {
    // Without the sync, a power failure could keep the new name and lose the new text.
    return replaceByDraft(path, text, draft -> FileChange.succeeds(draft, FileChange::sync));
  }

  @Override
  public boolean replaceWithoutSync(String path, String text) {
    return replaceByDraft(path, text, _ -> true);
  }

  private boolean replaceByDraft(String path, String text, Predicate<String> finish) {
    String draft = path + ".new";
    boolean replaced =
        write(draft, text)
            && finish.test(draft)
            && FileChange.succeeds(
                path, file -> Files.move(Path.of(draft), file, StandardCopyOption.ATOMIC_MOVE));
    if (!replaced) {
      delete(draft);
    }
    return replaced;
  }

  @Override
  public boolean delete(String path) {
    return FileChange.succeeds(
        path,
        file -> {
          if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(path + " is a directory");
          }
          Files.deleteIfExists(file);
        });
  }

  @Override
  public boolean sync(String path) {
    return FileChange.succeeds(
        path,
        file -> {
          try {
            FileChange.sync(file);
          } catch (NoSuchFileException _) {
            // A removal changes only the directory.
          }
          FileChange.sync(Objects.requireNonNullElse(file.getParent(), file));
        });
  }
}
