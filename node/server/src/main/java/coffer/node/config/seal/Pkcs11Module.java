package coffer.node.config.seal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import coffer.stage.Reason;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The calls of a PKCS#11 module that a seal needs, on 64-bit Linux. Java's own provider does not
 * show slots and failed logins, cannot start afresh within a process, and fails if any two keys of
 * a token share a label. All methods block, and throw a {@link Failure}.
 */
@NullMarked
@SuppressWarnings("restricted")
final class Pkcs11Module {
  private static final long OS_LOCKING_OK = 2;
  private static final long SERIAL_SESSION = 4;
  private static final long USER = 1;
  private static final long CLASS_ATTRIBUTE = 0;
  private static final long LABEL_ATTRIBUTE = 3;
  private static final long SECRET_KEY = 4;
  private static final long AES_CBC = 0x1082;
  private static final long ALREADY_LOGGED_IN = 0x100;
  private static final long ALREADY_INITIALIZED = 0x191;

  // CK_TOKEN_INFO begins with label, manufacturer, model and serial number. The flags follow.
  private static final int TOKEN_NAME_BYTES = 96;
  private static final int TOKEN_INFO_BYTES = 208;

  private static final int SLOTS_MAX = 65_536;

  /** The functions, with their places in CK_FUNCTION_LIST. */
  private enum Call {
    C_Initialize(1),
    C_Finalize(2),
    C_GetSlotList(5),
    C_GetTokenInfo(7),
    C_OpenSession(13),
    C_CloseSession(14),
    C_Login(19),
    C_FindObjectsInit(27),
    C_FindObjects(28),
    C_FindObjectsFinal(29),
    C_EncryptInit(30),
    C_Encrypt(31),
    C_DecryptInit(34),
    C_Decrypt(35);

    private final int place;

    Call(int place) {
      this.place = place;
    }
  }

  /** A module that cannot be loaded, or the error code of one of its functions. */
  static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final Map<Long, String> NAMES =
        Map.ofEntries(
            Map.entry(0x03L, "CKR_SLOT_ID_INVALID"),
            Map.entry(0x05L, "CKR_GENERAL_ERROR"),
            Map.entry(0x06L, "CKR_FUNCTION_FAILED"),
            Map.entry(0x30L, "CKR_DEVICE_ERROR"),
            Map.entry(0x32L, "CKR_DEVICE_REMOVED"),
            Map.entry(0x63L, "CKR_KEY_TYPE_INCONSISTENT"),
            Map.entry(0x68L, "CKR_KEY_FUNCTION_NOT_PERMITTED"),
            Map.entry(0x70L, "CKR_MECHANISM_INVALID"),
            Map.entry(0xa0L, "CKR_PIN_INCORRECT"),
            Map.entry(0xa1L, "CKR_PIN_INVALID"),
            Map.entry(0xa2L, "CKR_PIN_LEN_RANGE"),
            Map.entry(0xa3L, "CKR_PIN_EXPIRED"),
            Map.entry(0xa4L, "CKR_PIN_LOCKED"),
            Map.entry(0xe0L, "CKR_TOKEN_NOT_PRESENT"),
            Map.entry(0xe1L, "CKR_TOKEN_NOT_RECOGNIZED"));

    private final String code;

    Failure(String message) {
      super(message);
      code = "";
    }

    private Failure(Call call, long result) {
      super(call + " fails with " + nameOf(result));
      code = nameOf(result);
    }

    private static String nameOf(long result) {
      return NAMES.getOrDefault(result, "0x" + Long.toHexString(result));
    }

    boolean isAboutPin() {
      return code.startsWith("CKR_PIN_");
    }
  }

  /**
   * What a token says about itself before a login.
   *
   * @param identity its label, manufacturer, model and serial number
   */
  record Token(String identity, long flags) {
    boolean needsLogin() {
      return (flags & 0x4) != 0;
    }

    /** Whether anybody has given a wrong PIN since the last login. */
    boolean countsFailedLogin() {
      return (flags & 0x3_0000) != 0;
    }

    boolean isLocked() {
      return (flags & 0x4_0000) != 0;
    }
  }

  private final Arena arena;
  private final MemorySegment functions;

  private Pkcs11Module(Path library, Arena arena) {
    this.arena = arena;
    MemorySegment entry;
    try {
      entry = SymbolLookup.libraryLookup(library, Arena.global()).findOrThrow("C_GetFunctionList");
    } catch (RuntimeException unusable) {
      throw new Failure("it is no PKCS#11 module for this machine: " + Reason.of(unusable));
    }
    var list = arena.allocate(ADDRESS);
    if (invoke(entry, list.address()) != 0) {
      throw new Failure("the module does not list its functions");
    }
    functions = list.get(ADDRESS, 0).reinterpret((Call.C_Decrypt.place + 1) * ADDRESS.byteSize());
  }

  /**
   * Initializes a module, uses it and finalizes it, so that nothing of an earlier use is left. One
   * thread does so at a time, since that state belongs to the whole process.
   */
  static synchronized <T> T with(Path library, Function<Pkcs11Module, T> use) {
    try (var arena = Arena.ofConfined()) {
      var module = new Pkcs11Module(library, arena);
      long result = module.attempt(Call.C_Initialize, module.fields(0, 0, 0, 0, OS_LOCKING_OK, 0));
      if (result == ALREADY_INITIALIZED) {
        // By a program that embeds the node, and still needs it.
        return use.apply(module);
      }
      require(Call.C_Initialize, result);
      try {
        return use.apply(module);
      } finally {
        module.attempt(Call.C_Finalize, 0);
      }
    }
  }

  /** The ids of all slots, with or without a token, in the module's order. */
  List<Long> slots() {
    // Only a call without a buffer makes a module look for new slots.
    var count = arena.allocate(JAVA_LONG);
    call(Call.C_GetSlotList, 0, 0, count.address());
    var ids = arena.allocate(JAVA_LONG, SLOTS_MAX);
    count.set(JAVA_LONG, 0, SLOTS_MAX);
    call(Call.C_GetSlotList, 0, ids.address(), count.address());
    return first(ids, count);
  }

  Token token(long slot) {
    var info = arena.allocate(TOKEN_INFO_BYTES, Long.BYTES);
    call(Call.C_GetTokenInfo, slot, info.address());
    return new Token(
        new String(info.asSlice(0, TOKEN_NAME_BYTES).toArray(JAVA_BYTE), StandardCharsets.UTF_8),
        info.get(JAVA_LONG, TOKEN_NAME_BYTES));
  }

  Session open(long slot) {
    var handle = arena.allocate(JAVA_LONG);
    call(Call.C_OpenSession, slot, SERIAL_SESSION, 0, 0, handle.address());
    return new Session(handle.get(JAVA_LONG, 0));
  }

  /** A session with a token. The login ends with it. */
  final class Session implements AutoCloseable {
    private final long handle;

    private Session(long handle) {
      this.handle = handle;
    }

    void logIn(String pin) {
      var text = arena.allocateFrom(JAVA_BYTE, pin.getBytes(StandardCharsets.UTF_8));
      long result = attempt(Call.C_Login, handle, USER, text.address(), text.byteSize());
      text.fill((byte) 0);
      require(Call.C_Login, result == ALREADY_LOGGED_IN ? 0 : result);
    }

    /** The handles of the secret keys with a label; at most two. */
    List<Long> secretKeys(String label) {
      var text = arena.allocateFrom(JAVA_BYTE, label.getBytes(StandardCharsets.UTF_8));
      long template =
          fields(
              CLASS_ATTRIBUTE,
              fields(SECRET_KEY),
              Long.BYTES,
              LABEL_ATTRIBUTE,
              text.address(),
              text.byteSize());
      call(Call.C_FindObjectsInit, handle, template, 2);
      var found = arena.allocate(JAVA_LONG, 2);
      var count = arena.allocate(JAVA_LONG);
      call(Call.C_FindObjects, handle, found.address(), 2, count.address());
      call(Call.C_FindObjectsFinal, handle);
      return first(found, count);
    }

    /** AES-CBC without padding. */
    byte[] encrypt(long key, byte[] vector, byte[] blocks) {
      return cipher(Call.C_EncryptInit, Call.C_Encrypt, key, vector, blocks);
    }

    byte[] decrypt(long key, byte[] vector, byte[] blocks) {
      return cipher(Call.C_DecryptInit, Call.C_Decrypt, key, vector, blocks);
    }

    private byte[] cipher(Call begin, Call run, long key, byte[] vector, byte[] blocks) {
      long parameter = arena.allocateFrom(JAVA_BYTE, vector).address();
      call(begin, handle, fields(AES_CBC, parameter, vector.length), key);
      var in = arena.allocateFrom(JAVA_BYTE, blocks);
      // Some modules want room for a block of padding, although they write none.
      var out = arena.allocate((long) blocks.length + vector.length);
      try {
        call(run, handle, in.address(), in.byteSize(), out.address(), fields(out.byteSize()));
        return out.asSlice(0, blocks.length).toArray(JAVA_BYTE);
      } finally {
        in.fill((byte) 0);
        out.fill((byte) 0);
      }
    }

    @Override
    public void close() {
      attempt(Call.C_CloseSession, handle);
    }
  }

  private static List<Long> first(MemorySegment values, MemorySegment count) {
    return Arrays.stream(values.toArray(JAVA_LONG)).limit(count.get(JAVA_LONG, 0)).boxed().toList();
  }

  /** The address of a structure of numbers and pointers. */
  private long fields(long... values) {
    return arena.allocateFrom(JAVA_LONG, values).address();
  }

  private void call(Call call, long... arguments) {
    require(call, attempt(call, arguments));
  }

  private static void require(Call call, long result) {
    if (result != 0) {
      throw new Failure(call, result);
    }
  }

  private long attempt(Call call, long... arguments) {
    return invoke(functions.getAtIndex(ADDRESS, call.place), arguments);
  }

  /** Numbers and pointers are passed alike. */
  private static long invoke(MemorySegment function, long... arguments) {
    var layouts = Collections.nCopies(arguments.length, JAVA_LONG).toArray(MemoryLayout[]::new);
    try {
      return (long)
          Linker.nativeLinker()
              .downcallHandle(function, FunctionDescriptor.of(JAVA_LONG, layouts))
              .invokeWithArguments(Arrays.stream(arguments).boxed().toList());
    } catch (Error failed) {
      throw failed;
    } catch (Throwable failed) {
      throw new Failure("the module cannot be called: " + Reason.of(failed));
    }
  }
}
