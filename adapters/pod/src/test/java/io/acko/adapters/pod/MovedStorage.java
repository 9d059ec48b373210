package io.acko.adapters.pod;

import io.acko.application.port.pod.DataStorage;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.StorageKind;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The real storage, at the places that a {@link RealPod} gives it. A *.raw file is a device. */
final class MovedStorage implements DataStorage {
  private final DataStorage real = new LinuxStorage();
  private final Function<String, Path> place;
  private final Consumer<String> beforeChange;

  MovedStorage(Function<String, Path> place, Consumer<String> beforeChange) {
    this.place = place;
    this.beforeChange = beforeChange;
  }

  private String local(String path) {
    return place.apply(path).toString();
  }

  @Override
  public StorageKind kind(String path) {
    StorageKind kind = real.kind(local(path));
    return kind == StorageKind.FILE && path.endsWith(".raw") ? StorageKind.DEVICE : kind;
  }

  @Override
  public boolean truncate(String path) {
    beforeChange.accept("truncate " + path);
    return kind(path) != StorageKind.DEVICE && real.truncate(local(path));
  }

  @Override
  public void releaseLocks() {
    real.releaseLocks();
  }

  @Override
  public Optional<Long> size(String path) {
    return real.size(local(path));
  }

  @Override
  public boolean isWritable(String path) {
    return real.isWritable(local(path));
  }

  @Override
  public Optional<byte[]> read(String path, long offset, int length) {
    return real.read(local(path), offset, length);
  }

  @Override
  public boolean write(String path, long offset, byte[] bytes) {
    beforeChange.accept("write " + path);
    return real.write(local(path), offset, bytes);
  }

  @Override
  public boolean zero(String path, long offset, long length) {
    beforeChange.accept("zero " + path);
    return real.zero(local(path), offset, length);
  }

  @Override
  public boolean flush(String path) {
    beforeChange.accept("flush " + path);
    return real.flush(local(path));
  }

  @Override
  public LockResult lock(String path) {
    return real.lock(local(path));
  }
}
