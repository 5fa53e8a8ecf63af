package coffer.simulation.jvm;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;

import coffer.simulation.jvm.hook.Hooks;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;

/** Adds the call of one {@link Site}'s hook to a method. */
record HookCalls(Site site, MethodModel method) implements CodeTransform {
  static final ClassDesc HOOKS = ClassDesc.of(Hooks.class.getName());

  record Local(ClassDesc type, int slot) {}

  @Override
  public void atStart(CodeBuilder code) {
    if (site.point() != Site.Point.START) {
      return;
    }
    var original = code.newLabel();
    var proceed = code.newLabel();
    code.invokestatic(HOOKS, "active", MethodTypeDesc.of(CD_boolean)).ifeq(original);
    call(code, site, arguments(code));
    code.dup().getstatic(HOOKS, "PROCEED", CD_Object).if_acmpeq(proceed);
    var result = method.methodTypeSymbol().returnType();
    if (result.equals(CD_void)) {
      code.pop();
    } else if (result.isPrimitive()) {
      unbox(code, result);
    } else {
      code.checkcast(result);
    }
    code.return_(TypeKind.from(result)).labelBinding(proceed).pop().labelBinding(original);
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (site.point() == Site.Point.RETURN && element instanceof ReturnInstruction returning) {
      var arguments = arguments(code);
      var kind = returning.typeKind();
      if (kind != TypeKind.VOID) {
        int slot = code.allocateLocal(kind);
        code.storeLocal(kind, slot).loadLocal(kind, slot);
        arguments.addFirst(new Local(method.methodTypeSymbol().returnType(), slot));
      }
      var inactive = code.newLabel();
      code.invokestatic(HOOKS, "active", MethodTypeDesc.of(CD_boolean)).ifeq(inactive);
      call(code, site, arguments);
      code.pop().labelBinding(inactive);
    }
    code.with(element);
  }

  private List<Local> arguments(CodeBuilder code) {
    var arguments = new ArrayList<Local>();
    if (!method.flags().has(AccessFlag.STATIC)) {
      arguments.add(new Local(CD_Object, code.receiverSlot()));
    }
    var type = method.methodTypeSymbol();
    for (int number = 0; number < type.parameterCount(); number++) {
      arguments.add(new Local(type.parameterType(number), code.parameterSlot(number)));
    }
    return arguments;
  }

  static void call(CodeBuilder code, Site site, List<Local> arguments) {
    code.loadConstant(site.key()).loadConstant(arguments.size()).anewarray(CD_Object);
    for (int number = 0; number < arguments.size(); number++) {
      var type = arguments.get(number).type();
      code.dup().loadConstant(number).loadLocal(TypeKind.from(type), arguments.get(number).slot());
      if (type.isPrimitive()) {
        code.invokestatic(boxOf(type), "valueOf", MethodTypeDesc.of(boxOf(type), type));
      }
      code.aastore();
    }
    code.invokestatic(
        HOOKS, "call", MethodTypeDesc.of(CD_Object, CD_String, CD_Object.arrayType()));
  }

  static void unbox(CodeBuilder code, ClassDesc primitive) {
    code.checkcast(boxOf(primitive))
        .invokevirtual(
            boxOf(primitive), primitive.displayName() + "Value", MethodTypeDesc.of(primitive));
  }

  private static ClassDesc boxOf(ClassDesc primitive) {
    var type = MethodType.methodType(Class.forPrimitiveName(primitive.displayName()));
    return ClassDesc.of(type.wrap().returnType().getName());
  }
}
