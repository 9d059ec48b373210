package io.acko.architecture;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.util.Types;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Java sources parsed by the JDK compiler, for rules that class files cannot check. */
record Sources(List<Source> all) {
  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  record Source(String name, CompilationUnitTree unit, DocTrees trees, Types types) {

    String text() {
      try {
        return unit.getSourceFile().getCharContent(true).toString();
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }

    long line(Tree tree) {
      return unit.getLineMap()
          .getLineNumber(trees.getSourcePositions().getStartPosition(unit, tree));
    }

    String at(Tree tree) {
      return name + ":" + line(tree);
    }
  }

  /** The production sources of some modules, parsed only. */
  static Sources parsed(BuildModule... modules) {
    return read(files(Arrays.stream(modules).map(BuildModule::mainSources)), false);
  }

  /** The test sources of every module, parsed only. */
  static Sources parsedTests() {
    return read(
        files(
            Stream.concat(
                Arrays.stream(BuildModule.values()).map(BuildModule::testSources),
                Stream.of(
                    BuildModule.TEST_KIT.resolve("src/test/java"),
                    BuildModule.CONTRACTS.resolve("src/main/java")))),
        false);
  }

  /** The main sources that contain a text, parsed only. */
  static Sources containing(String text) {
    List<Path> paths =
        BuildModule.projectFiles().stream()
            .filter(file -> file.toString().matches(".*/src/main/java/.*\\.java"))
            .filter(file -> BuildModule.read(file).contains(text))
            .toList();
    return read(files(paths), false);
  }

  /** The production sources of every module, with the types of all expressions. */
  static Sources attributed() {
    return Attributed.PRODUCTION;
  }

  /** Initialized lazily. */
  private static final class Attributed {
    static final Sources PRODUCTION =
        read(files(Arrays.stream(BuildModule.values()).map(BuildModule::mainSources)), true);
  }

  /** Compiles a counter-example, with types. */
  static Sources planted(String name, String text) {
    URI uri = URI.create("string:///io/acko/planted/" + name + ".java");
    return read(
        List.of(
            new SimpleJavaFileObject(uri, JavaFileObject.Kind.SOURCE) {
              @Override
              public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
              }
            }),
        true);
  }

  static Sources none() {
    return new Sources(List.of());
  }

  private static List<? extends JavaFileObject> files(Stream<Path> directories) {
    return files(
        directories.flatMap(directory -> BuildModule.files(directory, ".java").stream()).toList());
  }

  private static List<? extends JavaFileObject> files(List<Path> paths) {
    StandardJavaFileManager manager = COMPILER.getStandardFileManager(null, null, null);
    List<JavaFileObject> files = new ArrayList<>();
    manager.getJavaFileObjectsFromPaths(paths).forEach(files::add);
    return files;
  }

  private static Sources read(List<? extends JavaFileObject> files, boolean attribute) {
    if (files.isEmpty()) {
      return none();
    }
    List<String> options =
        List.of("-proc:none", "-Xlint:none", "-classpath", System.getProperty("java.class.path"));
    JavacTask task =
        (JavacTask) COMPILER.getTask(null, null, diagnostic -> {}, options, null, files);
    try {
      DocTrees trees = DocTrees.instance(task);
      List<Source> sources = new ArrayList<>();
      for (CompilationUnitTree unit : task.parse()) {
        sources.add(new Source(name(unit), unit, trees, task.getTypes()));
      }
      if (attribute) {
        task.analyze();
      }
      return new Sources(List.copyOf(sources));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String name(CompilationUnitTree unit) {
    String path = unit.getSourceFile().toUri().getPath();
    String root = BuildModule.ROOT + "/";
    return path.startsWith(root) ? path.substring(root.length()) : path.substring(1);
  }
}
