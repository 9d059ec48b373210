package io.acko.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Imports compiled classes for ArchUnit. */
final class Bytecode {
  private static final JavaClasses PRODUCTION = importProduction();
  private static final Map<BuildModule, JavaClasses> OF_MODULES = new ConcurrentHashMap<>();

  private Bytecode() {}

  /** Returns the main classes of all modules. */
  static JavaClasses production() {
    return PRODUCTION;
  }

  static JavaClasses of(BuildModule module) {
    return OF_MODULES.computeIfAbsent(
        module,
        one ->
            Files.isDirectory(one.classes())
                ? new ClassFileImporter().importPath(one.classes())
                : nothing());
  }

  /** Returns the test classes of all modules, and the test kit with its annotations. */
  static JavaClasses tests() {
    List<Path> directories = new ArrayList<>();
    for (BuildModule module : BuildModule.values()) {
      directories.add(module.directory().resolve("target/test-classes"));
    }
    directories.add(BuildModule.ROOT.resolve("architecture-tests/target/test-classes"));
    directories.add(BuildModule.TEST_KIT.resolve("target/test-classes"));
    directories.add(BuildModule.TEST_KIT.resolve("target/classes"));
    directories.add(BuildModule.CONTRACTS.resolve("target/classes"));
    return new ClassFileImporter().importPaths(directories);
  }

  static JavaClasses contracts() {
    return new ClassFileImporter().importPath(BuildModule.CONTRACTS.resolve("target/classes"));
  }

  static JavaClasses planted(String world) {
    return new ClassFileImporter().importPackages(Layout.planted(world).root());
  }

  static JavaClasses nothing() {
    return new ClassFileImporter().importPackages("io.acko.nowhere");
  }

  /** Returns the top-level class that encloses a class, or the class itself. */
  static JavaClass outermost(JavaClass type) {
    JavaClass outer = type;
    while (outer.getEnclosingClass().isPresent()) {
      outer = outer.getEnclosingClass().get();
    }
    return outer;
  }

  private static JavaClasses importProduction() {
    List<Path> present =
        Arrays.stream(BuildModule.values())
            .map(BuildModule::classes)
            .filter(Files::isDirectory)
            .toList();
    return new ClassFileImporter().importPaths(present);
  }
}
