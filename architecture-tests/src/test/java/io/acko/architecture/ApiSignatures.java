package io.acko.architecture;

import static java.util.stream.Collectors.joining;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * Renders the signatures of the supported and the provisional API for the reference. It reads the
 * sources, because class files lack the names of parameters.
 */
final class ApiSignatures {
  private static final String SUPPORTED = "@PublicApi";
  private static final String PROVISIONAL = "@Provisional";
  private static final String NOTE = " // provisional";

  private ApiSignatures() {}

  static String markdown() {
    Map<String, List<String>> packages = new TreeMap<>();
    List<Sources.Source> sources =
        new ArrayList<>(Sources.containing("import io.acko.domain.api.").all());
    sources.sort(Comparator.comparing(Sources.Source::name));
    for (Sources.Source source : sources) {
      if (source.unit().getTypeDecls().getFirst() instanceof ClassTree type && isMarked(type)) {
        packages
            .computeIfAbsent(source.unit().getPackageName().toString(), _ -> new ArrayList<>())
            .addAll(lines(type));
      }
    }
    return packages.entrySet().stream()
        .map(
            one ->
                "\n### "
                    + one.getKey()
                    + "\n\n```java\n"
                    + String.join("\n", one.getValue())
                    + "\n```\n")
        .collect(joining());
  }

  private static List<String> lines(ClassTree type) {
    boolean provisional =
        has(type.getModifiers(), PROVISIONAL) && !has(type.getModifiers(), SUPPORTED);
    List<String> lines = new ArrayList<>(List.of(header(type) + (provisional ? NOTE : "")));
    for (Tree member : type.getMembers()) {
      member(type, member).forEach(line -> lines.add("    " + line));
    }
    return lines;
  }

  private static String header(ClassTree type) {
    String kind =
        type.getKind() == Tree.Kind.ANNOTATION_TYPE
            ? "@interface"
            : type.getKind().name().toLowerCase(Locale.ROOT);
    String header = kind + " " + type.getSimpleName() + generics(type.getTypeParameters());
    if (type.getKind() == Tree.Kind.RECORD && isComplete(type)) {
      header += parameters(fields(type).filter(field -> isComponent(type, field)));
    }
    if (type.getKind() == Tree.Kind.ENUM) {
      return header
          + fields(type)
              .filter(field -> isConstant(type, field))
              .map(VariableTree::getName)
              .collect(joining(", ", " { ", " }"));
    }
    String relation = type.getKind() == Tree.Kind.INTERFACE ? " extends " : " implements ";
    return type.getImplementsClause().isEmpty()
        ? header
        : header + relation + type.getImplementsClause();
  }

  private static List<String> member(ClassTree type, Tree member) {
    return switch (member) {
      case ClassTree nested
          when isMarked(nested) || (isComplete(type) && isVisible(type, nested.getModifiers())) ->
          lines(nested);
      case MethodTree method when isVisible(type, method.getModifiers()) -> method(type, method);
      case VariableTree field when isComponent(type, field) && !isComplete(type) ->
          ifListed(type, field.getName(), field.getType() + " " + field.getName() + "()");
      case VariableTree field
          when isVisible(type, field.getModifiers()) && !isConstant(type, field) ->
          ifListed(type, field.getName(), "static " + field.getType() + " " + field.getName());
      default -> List.of();
    };
  }

  private static List<String> method(ClassTree type, MethodTree method) {
    String parameters = parameters(method.getParameters().stream());
    if (method.getReturnType() == null) {
      return header(type).contains(parameters)
          ? List.of()
          : ifListed(type, "new", "new " + type.getSimpleName() + parameters);
    }
    if (isComplete(type) && has(method.getModifiers(), "@Override")) {
      return List.of();
    }
    String modifiers =
        Stream.of(Modifier.PROTECTED, Modifier.ABSTRACT, Modifier.STATIC, Modifier.DEFAULT)
            .filter(method.getModifiers().getFlags()::contains)
            .map(modifier -> modifier + " ")
            .collect(joining());
    String result = (generics(method.getTypeParameters()) + " " + method.getReturnType()).strip();
    String note = has(method.getModifiers(), PROVISIONAL) ? NOTE : "";
    return ifListed(
        type, method.getName(), modifiers + result + " " + method.getName() + parameters + note);
  }

  private static List<String> ifListed(ClassTree type, CharSequence name, String signature) {
    String quoted = "\"" + name + "\"";
    if (isComplete(type) || annotation(type.getModifiers(), SUPPORTED).contains(quoted)) {
      return List.of(signature);
    }
    if (annotation(type.getModifiers(), PROVISIONAL).contains(quoted)) {
      return List.of(signature + (has(type.getModifiers(), SUPPORTED) ? NOTE : ""));
    }
    return List.of();
  }

  private static String parameters(Stream<? extends VariableTree> parameters) {
    return parameters
        .map(
            one ->
                one.toString().contains("...")
                    ? one.toString()
                    : one.getType() + " " + one.getName())
        .collect(joining(", ", "(", ")"));
  }

  private static String generics(List<? extends Tree> parameters) {
    return parameters.isEmpty() ? "" : "<" + parameters + ">";
  }

  private static Stream<VariableTree> fields(ClassTree type) {
    return type.getMembers().stream()
        .filter(VariableTree.class::isInstance)
        .map(VariableTree.class::cast);
  }

  private static boolean isComponent(ClassTree type, VariableTree field) {
    return type.getKind() == Tree.Kind.RECORD
        && !field.getModifiers().getFlags().contains(Modifier.STATIC);
  }

  private static boolean isConstant(ClassTree type, VariableTree field) {
    return type.getKind() == Tree.Kind.ENUM
        && field.getInitializer() instanceof NewClassTree created
        && type.getSimpleName().contentEquals(created.getIdentifier().toString());
  }

  private static boolean isVisible(ClassTree owner, ModifiersTree member) {
    return owner.getKind() == Tree.Kind.INTERFACE
        ? !member.getFlags().contains(Modifier.PRIVATE)
        : member.getFlags().contains(Modifier.PUBLIC)
            || member.getFlags().contains(Modifier.PROTECTED);
  }

  private static boolean isMarked(ClassTree type) {
    return has(type.getModifiers(), SUPPORTED) || has(type.getModifiers(), PROVISIONAL);
  }

  /** Returns whether all members of a type belong to the API. */
  private static boolean isComplete(ClassTree type) {
    return Stream.of(SUPPORTED, PROVISIONAL)
        .noneMatch(mark -> annotation(type.getModifiers(), mark).contains("only"));
  }

  private static boolean has(ModifiersTree modifiers, String name) {
    return !annotation(modifiers, name).isEmpty();
  }

  private static String annotation(ModifiersTree modifiers, String name) {
    return modifiers.getAnnotations().stream()
        .map(Object::toString)
        .filter(text -> text.startsWith(name))
        .collect(joining());
  }
}
