package io.acko.adapters.crd.model.spec;

/**
 * CEL validation rules for volumes, evaluated by the API server.
 *
 * <p>Except for the subPath rule, they apply only to {@code spec.storage}. The Go operator does not
 * validate a rack's storage, so a rule there could reject a working resource.
 */
final class StorageCelRules {
  static final String LOCAL_CLASSES =
      "!has(self.storage) || !has(self.storage.deleteLocalStorageOnRestart) || !self.storage.deleteLocalStorageOnRestart"
          + " || (has(self.storage.localStorageClasses) && size(self.storage.localStorageClasses) > 0)";
  static final String LOCAL_CLASSES_MESSAGE =
      "deleteLocalStorageOnRestart is true but localStorageClasses is empty: list "
          + "the StorageClasses whose PVCs may be deleted, or set it to false";

  private static final String SOURCES =
      "(has(v.source.persistentVolume) ? 1 : 0) + (has(v.source.emptyDir) ? 1 : 0)"
          + " + (has(v.source.secret) ? 1 : 0) + (has(v.source.configMap) ? 1 : 0)"
          + " + (has(v.source.hostPath) ? 1 : 0)";
  static final String ONE_SOURCE =
      "!has(self.storage) || !has(self.storage.volumes) || self.storage.volumes.all(v, "
          + SOURCES
          + " == 1)";
  static final String ONE_SOURCE_MESSAGE =
      "a volume has no source or more than one: set exactly one of "
          + "persistentVolume, emptyDir, secret, configMap, hostPath";

  private static final String RELATIVE =
      "has(v.aerospike) && v.aerospike.path != '' && !v.aerospike.path.startsWith('/')";
  static final String ABSOLUTE_PATH =
      "!has(self.storage) || !has(self.storage.volumes) || !self.storage.volumes.exists(v, "
          + RELATIVE
          + ")";
  static final String ABSOLUTE_PATH_MESSAGE =
      "aerospike.path of a volume is not absolute: use a path that starts with /";

  static final String ONE_SUB_PATH =
      "!has(self.subPath) || !has(self.subPathExpr) || self.subPath == '' || self.subPathExpr == ''";
  static final String ONE_SUB_PATH_MESSAGE =
      "subPath and subPathExpr are both set: remove one of them";

  private StorageCelRules() {}
}
