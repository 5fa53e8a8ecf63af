package coffer.simulation.jvm;

import static java.lang.constant.ConstantDescs.CD_long;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ConstantInstruction;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Lets a hook decide the bound in a comparison such as {@code count > MAX}. The hook gets the count
 * that must fit and the usual bound, and returns the bound to use.
 */
final class BoundCalls implements CodeTransform {
  /** In these two, as in {@code size >= MAX}, the count lacks the element that is being added. */
  private static final Set<Opcode> BEFORE_ADDING = Set.of(Opcode.IF_ICMPLT, Opcode.IF_ICMPGE);

  private static final Set<Opcode> AFTER_ADDING =
      Set.of(Opcode.IF_ICMPLE, Opcode.IF_ICMPGT, Opcode.LCMP);

  private final Site site;
  private final int wanted;
  private int seen;

  BoundCalls(Site site, MethodModel method) {
    this.site = site;
    wanted = find(method).orElseThrow();
  }

  private static boolean compares(CodeElement element) {
    return element instanceof Instruction one
        && (BEFORE_ADDING.contains(one.opcode()) || AFTER_ADDING.contains(one.opcode()));
  }

  /**
   * The number of the method's first comparison with a large constant, or else that of its first
   * comparison with a variable.
   */
  static OptionalInt find(MethodModel method) {
    var code = method.code().orElseThrow().elementList();
    var withVariable = OptionalInt.empty();
    int number = 0;
    for (int at = 1; at < code.size(); at++) {
      if (compares(code.get(at))) {
        if (!(code.get(at - 1) instanceof ConstantInstruction constant)) {
          withVariable = OptionalInt.of(withVariable.orElse(number));
        } else if (((Number) constant.constantValue()).longValue() >= Site.BOUND_MIN) {
          return OptionalInt.of(number);
        }
        number++;
      }
    }
    return withVariable;
  }

  @Override
  public void atStart(CodeBuilder code) {
    seen = 0;
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    if (compares(element) && seen++ == wanted) {
      var opcode = ((Instruction) element).opcode();
      var kind = opcode == Opcode.LCMP ? TypeKind.LONG : TypeKind.INT;
      var usual = new HookCalls.Local(CD_long, code.allocateLocal(TypeKind.LONG));
      var needed = new HookCalls.Local(CD_long, code.allocateLocal(TypeKind.LONG));
      int count = code.allocateLocal(kind);
      code.conversion(kind, TypeKind.LONG).lstore(usual.slot()).storeLocal(kind, count);
      code.loadLocal(kind, count).conversion(kind, TypeKind.LONG);
      code.loadConstant(BEFORE_ADDING.contains(opcode) ? 1L : 0L).ladd().lstore(needed.slot());
      code.loadLocal(kind, count);
      HookCalls.call(code, site, List.of(needed, usual));
      HookCalls.unbox(code, CD_long);
      code.conversion(TypeKind.LONG, kind);
    }
    code.with(element);
  }
}
