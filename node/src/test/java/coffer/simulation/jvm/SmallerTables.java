package coffer.simulation.jvm;

import coffer.node.peer.placement.Partitions;
import coffer.node.storage.file.BlobFiles;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.constant.ConstantDesc;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Gives simulated nodes 64 partitions in place of 4,096, and 4 folders of blob files in place of
 * 256. A run has few blobs, so it would otherwise spend a third of its time on empty partitions,
 * and hardly ever have two blobs in one. The compiler has copied these constants into the classes
 * that use them, so they are replaced there.
 */
final class SmallerTables {
  private static final String PARTITIONS = "coffer/node/peer/placement/Partitions";
  private static final int COUNT = 64;

  /** The values that the compiler derives from the number of partitions. Add a new one here. */
  private static final List<IntFunction<ConstantDesc>> DERIVED =
      List.of(
          count -> count,
          count -> (long) count,
          count -> (double) count,
          count -> 1.0 / count,
          count -> count * (1 + Long.BYTES),
          count -> 1 + count * 3 * Long.BYTES);

  private SmallerTables() {}

  /** The constants to replace in a class. */
  static Map<ConstantDesc, ConstantDesc> in(ClassModel type) {
    var name = type.thisClass().asInternalName();
    return switch (name) {
      case PARTITIONS -> Map.of(shift(Partitions.COUNT), shift(COUNT));
      case "coffer/node/storage/file/BlobFiles" -> Map.of((long) BlobFiles.FOLDER_COUNT, 4L);
      case "coffer/node/storage/catalogue/Shelf" -> Map.of(BlobFiles.FOLDER_COUNT, 4);
      default ->
          name.startsWith("coffer/node/") && usesPartitions(type)
              ? DERIVED.stream()
                  .collect(
                      Collectors.toMap(of -> of.apply(Partitions.COUNT), of -> of.apply(COUNT)))
              : Map.of();
    };
  }

  private static int shift(int partitions) {
    return Long.SIZE - Integer.numberOfTrailingZeros(partitions);
  }

  private static boolean usesPartitions(ClassModel type) {
    return StreamSupport.stream(type.constantPool().spliterator(), false)
        .anyMatch(
            entry -> entry instanceof ClassEntry used && used.name().equalsString(PARTITIONS));
  }

  static CodeTransform replacing(Map<ConstantDesc, ConstantDesc> constants) {
    return (code, element) -> {
      if (element instanceof ConstantInstruction load
          && constants.containsKey(load.constantValue())) {
        code.loadConstant(constants.get(load.constantValue()));
      } else {
        code.with(element);
      }
    };
  }
}
