package coffer.simulation.jvm;

import static coffer.simulation.jvm.HookCalls.HOOKS;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.InterfaceMethodRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Rewrites classes for the simulation. It adds the hooks of {@link Site}s, redirects the calls of
 * native methods that tell the time and the thread, hides the load of the real processors, and
 * redirects {@link ProcessStatics}.
 */
final class Rewriter {
  /** The simulation's JVM does not verify bytecode, so no class need be loaded for stack maps. */
  static final ClassFile FORMAT = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

  private final Map<String, List<Site>> sitesByClass;

  Rewriter(Collection<Site> sites) {
    sitesByClass = sites.stream().distinct().collect(Collectors.groupingBy(Site::owner));
  }

  /** Returns the same array if the class needs no change. */
  byte[] rewrite(byte[] original) {
    var type = FORMAT.parse(original);
    var name = type.thisClass().asInternalName();
    var sites = sitesByClass.getOrDefault(name, List.of());

    if (sites.isEmpty() && !needsRedirects(name, type)) {
      return original;
    }
    ClassTransform methods =
        (builder, element) -> {
          if (element instanceof MethodModel method && method.code().isPresent()) {
            rewrite(builder, name, method, sites);
          } else {
            builder.with(element);
          }
        };
    boolean attaches = !sites.isEmpty() && !type.flags().has(AccessFlag.INTERFACE);
    int flags = ClassFile.ACC_PRIVATE | ClassFile.ACC_TRANSIENT | ClassFile.ACC_SYNTHETIC;
    var attachment =
        ClassTransform.endHandler(
            builder -> builder.withField(Internals.ATTACHMENT, CD_Object, flags));
    return FORMAT.transformClass(type, attaches ? methods.andThen(attachment) : methods);
  }

  private static boolean needsRedirects(String name, ClassModel type) {
    boolean nodeCode = ProcessStatics.isNodeCode(name);
    for (var entry : type.constantPool()) {
      if ((entry instanceof MethodRefEntry method && isRedirected(name, method))
          || (entry instanceof InterfaceMethodRefEntry call && asksForLoad(call))
          || (nodeCode && entry instanceof FieldRefEntry field && ProcessStatics.includes(field))) {
        return true;
      }
    }
    return false;
  }

  private static boolean asksForLoad(MemberRefEntry method) {
    return method.owner().name().stringValue().endsWith("OperatingSystemMXBean")
        && method.name().stringValue().matches("get.*(Cpu|Load).*");
  }

  private static boolean isRedirected(String caller, MemberRefEntry method) {
    var owner = method.owner().name();
    if (owner.equalsString("java/lang/System")) {
      return method.name().equalsString("nanoTime")
          || method.name().equalsString("currentTimeMillis");
    }
    return owner.equalsString("java/lang/Thread")
        && method.name().equalsString("currentThread")
        && ProcessStatics.isNodeCode(caller);
  }

  private static void rewrite(
      ClassBuilder builder, String owner, MethodModel method, List<Site> sites) {
    CodeTransform transform = (code, element) -> redirectCall(owner, code, element);
    var withStatics = transform.andThen(Rewriter::redirectStatic);
    if (!method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME)) {
      transform = withStatics;
    } else if (ProcessStatics.isNodeCode(owner)) {
      builder.withMethod(
          ProcessStatics.INITIALIZER,
          ConstantDescs.MTD_void,
          ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
          copy ->
              copy.transformCode(
                  method.code().orElseThrow(), withStatics.andThen(Rewriter::keepSharedStatic)));
    }
    for (var site : sites) {
      if (site.matches(method)) {
        transform =
            transform.andThen(
                site.point() == Site.Point.BOUND
                    ? new BoundCalls(site, method)
                    : new HookCalls(site, method));
      }
    }
    builder.transformMethod(method, MethodTransform.transformingCode(transform));
  }

  private static void redirectCall(String caller, CodeBuilder code, CodeElement element) {
    switch (element) {
      case InvokeInstruction call when isRedirected(caller, call.method()) ->
          code.invokestatic(HOOKS, call.name().stringValue(), call.typeSymbol());
      case InvokeInstruction call when asksForLoad(call.method()) ->
          code.pop()
              .lconst_0()
              .conversion(TypeKind.LONG, TypeKind.from(call.typeSymbol().returnType()));
      case InvokeDynamicInstruction lambda -> {
        var pool = code.constantPool();
        var bootstrap = lambda.invokedynamic().bootstrap();
        var arguments = new ArrayList<>(bootstrap.arguments());
        arguments.replaceAll(
            argument ->
                argument instanceof MethodHandleEntry handle
                        && isRedirected(caller, handle.reference())
                    ? pool.methodHandleEntry(
                        handle.kind(),
                        pool.methodRefEntry(
                            pool.classEntry(HOOKS), handle.reference().nameAndType()))
                    : argument);
        code.invokedynamic(
            pool.invokeDynamicEntry(
                pool.bsmEntry(bootstrap.bootstrapMethod(), arguments),
                lambda.invokedynamic().nameAndType()));
      }
      default -> code.with(element);
    }
  }

  private static void redirectStatic(CodeBuilder code, CodeElement element) {
    if (!(element instanceof FieldInstruction access && ProcessStatics.includes(access.field()))) {
      code.with(element);
    } else if (access.opcode() == Opcode.GETSTATIC) {
      code.loadConstant(ProcessStatics.nameOf(access.field()))
          .invokestatic(HOOKS, "getStatic", MethodTypeDesc.of(CD_Object, CD_String))
          .checkcast(access.typeSymbol());
    } else if (access.opcode() == Opcode.PUTSTATIC) {
      code.loadConstant(ProcessStatics.nameOf(access.field()))
          .invokestatic(HOOKS, "putStatic", MethodTypeDesc.of(CD_void, CD_Object, CD_String));
    } else {
      code.with(element);
    }
  }

  /** Discards the values that a repeated initializer computes for the fields that are shared. */
  private static void keepSharedStatic(CodeBuilder code, CodeElement element) {
    if (!(element instanceof FieldInstruction access && access.opcode() == Opcode.PUTSTATIC)) {
      code.with(element);
    } else if (TypeKind.from(access.typeSymbol()).slotSize() == 2) {
      code.pop2();
    } else {
      code.pop();
    }
  }
}
