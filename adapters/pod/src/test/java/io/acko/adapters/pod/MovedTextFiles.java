package io.acko.adapters.pod;

import io.acko.application.port.pod.TextFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The real text files, at the places that a {@link RealPod} gives them. */
final class MovedTextFiles implements TextFiles {
  private final TextFiles real = new LinuxTextFiles();
  private final Function<String, Path> place;
  private final Consumer<String> beforeChange;

  MovedTextFiles(Function<String, Path> place, Consumer<String> beforeChange) {
    this.place = place;
    this.beforeChange = beforeChange;
  }

  private String local(String path) {
    return place.apply(path).toString();
  }

  @Override
  public Optional<String> read(String path) {
    return real.read(local(path));
  }

  @Override
  public boolean exists(String path) {
    return real.exists(local(path));
  }

  @Override
  public boolean write(String path, String text) {
    beforeChange.accept("write " + path);
    return real.write(local(path), text);
  }

  @Override
  public boolean replace(String path, String text) {
    beforeChange.accept("replace " + path);
    return real.replace(local(path), text);
  }

  @Override
  public boolean delete(String path) {
    beforeChange.accept("delete " + path);
    return real.delete(local(path));
  }

  @Override
  public boolean sync(String path) {
    return real.sync(local(path));
  }
}
