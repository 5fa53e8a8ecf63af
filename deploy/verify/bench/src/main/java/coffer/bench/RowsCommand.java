package coffer.bench;

import coffer.bench.micro.InlineRows;
import coffer.bench.option.NumberRange;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.rocksdb.RocksDBException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code bench rows}. */
@Command(
    name = "rows",
    description =
        "Counts the bytes that small objects make the index write and read, with and without"
            + " RocksDB's blob files.")
final class RowsCommand implements Callable<Integer> {
  @SuppressWarnings("UnusedVariable") // picocli handles the option
  @Mixin
  private Main.HelpOption help = new Main.HelpOption();

  @Option(
      names = "--objects",
      paramLabel = "N",
      defaultValue = "30000",
      description = "objects of 4 KiB (default: ${DEFAULT-VALUE})")
  private int objects;

  @Option(
      names = "--scale",
      paramLabel = "N",
      defaultValue = "32",
      description = "divides the sizes of RocksDB's files (default: ${DEFAULT-VALUE})")
  private int scale;

  @Override
  public Integer call() throws IOException, RocksDBException {
    InlineRows.run(
        NumberRange.check("--objects", objects, 1_000, 100_000_000),
        NumberRange.check("--scale", scale, 1, 128),
        System.out);
    return 0;
  }
}
