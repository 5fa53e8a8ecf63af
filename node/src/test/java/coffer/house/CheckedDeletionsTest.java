package coffer.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import coffer.node.storage.Invariant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each deletion of a blob's bytes has a row in the page of invariants, and each row a check. */
final class CheckedDeletionsTest {
  private static final String PAGE = "docs/design/invariants.md";
  private static final String STORAGE = "node/storage/src/main/java";
  private static final Pattern DELETION =
      Pattern.compile(
          "(\\.|::)(delete|deleteAll|deleteIfExists|deleteRange|deleteFilesInRanges|discard"
              + "|dropColumnFamily|retire|truncate)\\b|(Tables\\.drop|TableFiles(\\.|::)remove)\\b");
  private static final Pattern INVARIANT = Pattern.compile("`([A-Z]+(?:_[A-Z]+)+)`");

  /** The classes that delete without a row of their own, and why they need none. */
  private static final Map<String, String> WITHOUT_ROW =
      Map.of(
          "they pass on a deletion that another class has decided and checked",
          "BlobStore BlobTables ChunkStore DiskTask Drives JournalFile LayoutBlobStore PackedBlobs"
              + " PackedRows PackedTables",
          "they delete temporary files of a write that has not been acknowledged",
          "NewBlobFile StripeIntake TableFiles",
          "they delete no bytes of blobs",
          "AdoptedPieces Adoption CatalogueChange CatalogueRows ChunkDatabase DamagedCopies"
              + " DriveFolder KeptQuarantine LogLengths QuarantineFile WriteTrial");

  @TempDir Path folder;

  @Test
  void eachDeletionHasARowWithACheck() throws IOException {
    assertEquals(List.of(), omissions(Checkout.OWN));
  }

  @Test
  void deletionWithoutARowAndRowWithoutACheckAreFound() throws IOException {
    var page =
        """
        ### Blobs

        | what | where | evidence | check | tests |
        |---|---|---|---|---|
        | old ones | `Old` | age | `MOVE_KEEPS_PIECE` | |
        | cold ones | `Cold` | luck | | |
        | bold ones | `Cold` | luck | `MADE_UP` | |

        """;
    var checkout =
        new Checkout(folder)
            .with(PAGE, page)
            .with(STORAGE + "/Old.java", "local.deleteAll(ids);")
            .with(STORAGE + "/New.java", "Files.delete(path);");
    assertEquals(
        List.of("no check: cold ones", "no check: bold ones", "no row: New"), omissions(checkout));
  }

  @Test
  void eachInvariantIsReportedTestedAndExplained() throws IOException {
    var checkout = Checkout.OWN;
    var places = new TreeMap<String, String>();
    places.put("code", text(checkout.productSources(), "Invariant."));
    var tests =
        checkout.files("node").stream()
            .filter(file -> checkout.name(file).contains("/src/test/java/coffer/node/"))
            .toList();
    places.put("tests", text(tests, "Invariant."));
    places.put("design", checkout.page(PAGE).text().replace("`", "Invariant."));
    places.put(
        "manual", checkout.page("docs/operate/recovery.md").text().replace("`", "Invariant."));
    var missing = new ArrayList<String>();
    places.forEach(
        (place, text) ->
            Stream.of(Invariant.values())
                .filter(invariant -> !text.contains("Invariant." + invariant))
                .forEach(invariant -> missing.add(place + ": " + invariant)));
    assertEquals(List.of(), missing);
  }

  private static String text(List<Path> sources, String wanted) throws IOException {
    var lines = new StringBuilder();
    for (var source : sources) {
      Files.readString(source).lines().filter(line -> line.contains(wanted)).forEach(lines::append);
    }
    return lines.toString();
  }

  private static List<String> omissions(Checkout checkout) throws IOException {
    var page = checkout.page(PAGE).text();
    int start = page.indexOf("|", page.indexOf("### Blobs"));
    var omissions = new ArrayList<String>();
    var listed = new StringBuilder();
    for (var row : page.substring(start, page.indexOf("\n\n", start)).lines().skip(2).toList()) {
      var cells = row.split("\\|", -1);
      listed.append(cells[2]);
      if (!namesCheck(cells[4].strip())) {
        omissions.add("no check: " + cells[1].strip());
      }
    }
    var exempt = List.of(String.join(" ", WITHOUT_ROW.values()).split(" "));
    for (var source : checkout.files(STORAGE)) {
      var name = source.getFileName().toString().replace(".java", "");
      if (DELETION.matcher(Files.readString(source)).find()
          && !exempt.contains(name)
          && !Pattern.compile("`" + name + "[`.]").matcher(listed).find()) {
        omissions.add("no row: " + name);
      }
    }
    return omissions;
  }

  private static boolean namesCheck(String cell) {
    var known = Stream.of(Invariant.values()).map(Invariant::name).toList();
    var named = INVARIANT.matcher(cell).results().map(name -> name.group(1)).toList();
    return named.isEmpty() ? cell.startsWith("none: ") : known.containsAll(named);
  }
}
