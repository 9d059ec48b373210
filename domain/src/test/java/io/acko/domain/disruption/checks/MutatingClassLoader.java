package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.SafetyContext;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/**
 * Loads a second copy of the domain and its tests, in which {@code SafetyCheck.failures} passes its
 * result through {@link SafetyCheckMutation#apply}. Other tests in the JVM are not affected.
 */
final class MutatingClassLoader extends ClassLoader {

  MutatingClassLoader(ClassLoader parent) {
    super(parent);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("io.acko.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (file == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] original = file.readAllBytes();
      byte[] bytes = name.equals(SafetyCheck.class.getName()) ? mutate(original) : original;
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static byte[] mutate(byte[] original) {
    ClassFile classFile = ClassFile.of();
    return classFile.transformClass(
        classFile.parse(original),
        ClassTransform.transformingMethodBodies(
            method -> method.methodName().equalsString("failures"),
            MutatingClassLoader::wrapReturn));
  }

  /** Turns {@code return failures} into {@code return apply(failures, this, context)}. */
  private static void wrapReturn(CodeBuilder code, CodeElement element) {
    if (element instanceof ReturnInstruction) {
      code.aload(code.receiverSlot())
          .aload(code.parameterSlot(0))
          .invokestatic(
              ClassDesc.of(SafetyCheckMutation.class.getName()),
              "apply",
              MethodTypeDesc.of(
                  ConstantDescs.CD_List,
                  ConstantDescs.CD_List,
                  ClassDesc.of(SafetyCheck.class.getName()),
                  ClassDesc.of(SafetyContext.class.getName())));
    }
    code.with(element);
  }
}
