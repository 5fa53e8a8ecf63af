package coffer.lab.agent;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The agent's entry point. The first time it redirects a few calls of the node to {@link
 * NodeHooks}; each time it sets what they do.
 */
public final class NodeAgent {
  private static final ClassDesc HOOKS = ClassDesc.of(NodeHooks.class.getName());
  private static final ClassDesc CHANNEL = ClassDesc.of("java.nio.channels.FileChannel");
  private static final ClassDesc STORE = ClassDesc.of("java.nio.file.FileStore");

  /** Classes that flush the node's files or ask for free space. */
  private static final Set<String> DISK =
      Set.of(
          "coffer/node/storage/journal/JournalFile",
          "coffer/node/index/log/file/SegmentWriter",
          "coffer/node/storage/disk/FreeSpace",
          "org/apache/ratis/server/raftlog/segmented/BufferedWriteChannel");

  /** The methods through which S3 and clients call the key service; they return stages. */
  private static final Map<String, String> KEY_SERVICE =
      Map.of(
          "coffer/kms/actor/KmsActorClient", "ask",
          "coffer/kms/service/KmsService", "perform");

  private static final String WEBHOOK = "coffer/http/event/webhook/WebhookClient";
  private static final String SITE = "coffer/node/replication/Link";
  private static final String CHUNK_STORE = "coffer/node/storage/disk/ChunkStore";

  private static final Map<String, Throwable> FAILED = new ConcurrentHashMap<>();
  private static boolean installed;

  private NodeAgent() {}

  /**
   * @param conditions as {@link NodeHooks#set} takes them
   */
  public static synchronized void agentmain(String conditions, Instrumentation instrumentation)
      throws UnmodifiableClassException {
    if (!installed) {
      install(instrumentation);
      installed = true;
    }
    NodeHooks.set(conditions);
  }

  private static void install(Instrumentation instrumentation) throws UnmodifiableClassException {
    instrumentation.addTransformer(new Transformer(), true);
    for (Class<?> type : instrumentation.getAllLoadedClasses()) {
      if (concerns(type.getName().replace('.', '/'))) {
        instrumentation.retransformClasses(type);
      }
    }
    if (!FAILED.isEmpty()) {
      throw new IllegalStateException("cannot change the node: " + FAILED);
    }
  }

  private static boolean concerns(String type) {
    return DISK.contains(type)
        || KEY_SERVICE.containsKey(type)
        || type.equals(WEBHOOK)
        || type.equals(SITE)
        || type.equals(CHUNK_STORE);
  }

  /** Returns the class with its calls and results redirected. */
  static byte[] rewrite(String type, byte[] bytes) {
    var file = ClassFile.of();
    if (type.equals(CHUNK_STORE)) {
      return file.transformClass(file.parse(bytes), before("use", 0, DriveHooks.class, "using"));
    }
    if (type.equals(WEBHOOK)) {
      return file.transformClass(
          file.parse(bytes), before("request", 1, TargetHooks.class, "posting"));
    }
    if (type.equals(SITE)) {
      return file.transformClass(
          file.parse(bytes), before("client", 0, TargetHooks.class, "sending"));
    }
    var method = KEY_SERVICE.get(type);
    var transform =
        method == null ? ClassTransform.transformingMethodBodies(redirect()) : results(method);
    return file.transformClass(file.parse(bytes), transform);
  }

  /**
   * Calls a hook at the start of a method.
   *
   * @param slot of the hook's argument: 0 for the object, 1 for the first parameter
   */
  private static ClassTransform before(String name, int slot, Class<?> hooks, String hook) {
    return ClassTransform.transformingMethodBodies(
        method -> isNamed(method, name),
        new CodeTransform() {
          @Override
          public void atStart(CodeBuilder code) {
            code.aload(slot)
                .invokestatic(
                    ClassDesc.of(hooks.getName()),
                    hook,
                    MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object));
          }

          @Override
          public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
          }
        });
  }

  private static CodeTransform redirect() {
    return (code, element) -> {
      if (element instanceof InvokeInstruction call && isRedirected(call)) {
        var type = call.typeSymbol();
        var parameters = new ArrayList<>(List.of(call.owner().asSymbol()));
        parameters.addAll(type.parameterList());
        code.invokestatic(
            HOOKS, call.name().stringValue(), MethodTypeDesc.of(type.returnType(), parameters));
      } else {
        code.with(element);
      }
    };
  }

  private static boolean isRedirected(InvokeInstruction call) {
    var owner = call.owner().asSymbol();
    return owner.equals(CHANNEL) && call.name().equalsString("force")
        || owner.equals(STORE) && call.name().equalsString("getUsableSpace");
  }

  private static ClassTransform results(String name) {
    return ClassTransform.transformingMethodBodies(
        method -> isNamed(method, name),
        (code, element) -> {
          if (element instanceof ReturnInstruction) {
            code.invokestatic(
                    HOOKS,
                    "answered",
                    MethodTypeDesc.of(ConstantDescs.CD_Object, ConstantDescs.CD_Object))
                .checkcast(ClassDesc.of("java.util.concurrent.CompletionStage"));
          }
          code.with(element);
        });
  }

  private static boolean isNamed(MethodModel method, String name) {
    return method.methodName().equalsString(name);
  }

  private static final class Transformer implements ClassFileTransformer {
    @Override
    public byte @Nullable [] transform(
        @Nullable ClassLoader loader,
        @Nullable String className,
        @Nullable Class<?> redefined,
        @Nullable ProtectionDomain domain,
        byte[] bytes) {
      if (className == null || !concerns(className)) {
        return null;
      }
      try {
        var changed = rewrite(className, bytes);
        if (Arrays.equals(changed, bytes)) {
          throw new IllegalStateException("nothing to redirect");
        }
        return changed;
      } catch (RuntimeException | Error impossible) {
        // The JVM ignores exceptions of transformers.
        FAILED.put(className, impossible);
        return null;
      }
    }
  }
}
