package coffer.reader;

import static coffer.reader.Primitives.concat;
import static coffer.reader.Primitives.utf8;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Arrays.copyOfRange;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decrypts whatever one root key opens in a store's files.
 *
 * <p>The objects must be made by {@link #plaintext}. Each of their segments then begins with known
 * bytes, by which its ciphertext is found in any file, even if nothing refers to it any more.
 */
public final class StoreReader {
  private static final HexFormat HEX = HexFormat.of();
  private static final String MARK = "secret: ";
  private static final Pattern GROUP = Pattern.compile("\"name\":\"(region|objects|zone/[^\"]+)\"");
  private static final int LINE_BYTES = 16;
  private static final int BACKUP_SEGMENT_BYTES = (1 << 20) + 16;

  private final byte[] rootKey;
  private final FoundRows rows = new FoundRows();

  /**
   * What was decrypted, by the labels of the plaintexts.
   *
   * @param files those that have any part of the object
   * @param bytes the sum of its segments that are complete in one file
   */
  public record Findings(Map<String, Set<Path>> files, Map<String, Integer> bytes) {}

  /** Reads the key now, so that the file may change afterwards. */
  public StoreReader(Path rootKeyFile) throws IOException {
    rootKey = copyOfRange(Files.readAllBytes(rootKeyFile), 1, 33);
  }

  /** Content that repeats a label of at most eight characters. Its length is a multiple of 16. */
  public static byte[] plaintext(String label, int bytes) {
    return utf8((MARK + "%-8s".formatted(label)).repeat(bytes / LINE_BYTES));
  }

  /** Learns the keys in the index of a backup. The backup's ciphertext is not searched. */
  public void readBackup(Path place) throws IOException {
    var groups = new HashSet<String>();
    forEachFile(
        place.resolve("backups"),
        (_, manifest) ->
            GROUP
                .matcher(new String(manifest, US_ASCII))
                .results()
                .forEach(m -> groups.add(m.group(1))));
    var index = index(groups);
    forEachFile(
        place.resolve("tables"),
        (path, file) -> {
          var key = Primitives.derived(rootKey, "coffer/backup-file/v1/" + place.relativize(path));
          var table = new byte[0];
          for (int at = 0; at + 16 <= file.length; at += BACKUP_SEGMENT_BYTES) {
            int end = Math.min(file.length, at + BACKUP_SEGMENT_BYTES);
            var nonce =
                Primitives.nonce(new byte[7], at / BACKUP_SEGMENT_BYTES, end == file.length);
            // The lists of blobs in this folder are not encrypted, and give nothing.
            var segment = Primitives.gcm(key, nonce, null, copyOfRange(file, at, end));
            table = concat(table, segment.orElse(new byte[0]));
          }
          rows.search(table);
          rows.search(index.in(table));
        });
  }

  private IndexContent index(Collection<String> groups) {
    return new IndexContent(purpose -> Primitives.derived(rootKey, purpose), groups);
  }

  /** Learns the keys in these folders, and decrypts what they hold with all keys known so far. */
  public Findings read(List<Path> folders) throws IOException {
    var index = index(groups(folders));
    for (var folder : folders) {
      forEachFile(folder, (path, file) -> rows.search(file));
      forEachFile(folder, (path, file) -> rows.search(index.in(file)));
    }
    var byBeginning = new HashMap<Long, Segment>();
    // Looking every position up in the map would be too slow, so its last 16 bits are tested first.
    var possible = new boolean[1 << 16];
    for (var segment : segments()) {
      long beginning = ByteBuffer.wrap(segment.applyKeyStream(utf8(MARK))).getLong();
      byBeginning.put(beginning, segment);
      possible[(char) beginning] = true;
    }
    var found = new Findings(new TreeMap<>(), new TreeMap<>());
    var counted = new HashSet<Segment>();
    for (var folder : folders) {
      forEachFile(
          folder,
          (path, stored) -> {
            var file = concat(stored, index.in(stored));
            long window = 0;
            for (int end = 0; end < file.length; end++) {
              window = window << 8 | (file[end] & 0xff);
              var segment = possible[(char) window] ? byBeginning.get(window) : null;
              if (segment != null) {
                int at = end + 1 - MARK.length();
                var line = segment.applyKeyStream(copyOfRange(file, at, at + LINE_BYTES));
                var label = new String(line, US_ASCII).substring(MARK.length()).strip();
                found.files().computeIfAbsent(label, _ -> new TreeSet<>()).add(path);
                if (segment.decrypt(file, at).isPresent() && counted.add(segment)) {
                  found.bytes().merge(label, segment.plainBytes(), Integer::sum);
                }
              }
            }
          });
    }
    return found;
  }

  /** The names of the groups, from which the keys of the index are derived. */
  private static Set<String> groups(List<Path> folders) throws IOException {
    var groups = new HashSet<>(Set.of("region", "objects"));
    for (var folder : folders) {
      forEachFile(
          folder,
          (path, file) -> {
            if (path.endsWith("identity")) {
              new String(file, US_ASCII)
                  .lines()
                  .filter(line -> line.startsWith("zone="))
                  .forEach(line -> groups.add(line.replace('=', '/')));
            }
          });
    }
    return groups;
  }

  /**
   * The ids of the materials of a KMS key that the reader has found, and that its root key opens.
   */
  public Set<String> materialsOf(String keyArn) {
    return rows.materials.stream()
        .map(FoundRows.Material::id)
        .filter(id -> material(keyArn, id).isPresent())
        .collect(Collectors.toSet());
  }

  private Optional<byte[]> material(String keyArn, String id) {
    var purpose = "kms-material/" + keyArn + "/" + id;
    return rows.materials.stream()
        .filter(material -> material.id().equals(id))
        .map(material -> Base64.getDecoder().decode(material.sealed()))
        .flatMap(wrapped -> Primitives.unwrapByRootKey(rootKey, purpose, wrapped).stream())
        .findAny();
  }

  private Optional<byte[]> open(FoundRows.SealedKey sealed) {
    var blob = HEX.parseHex(sealed.blob());
    int arnBytes = ByteBuffer.wrap(blob).getShort(1);
    int textAt = 47 + arnBytes;
    var authenticated = concat(copyOfRange(blob, 0, textAt), HEX.parseHex(sealed.context()));
    return material(
            new String(blob, 3, arnBytes, US_ASCII),
            HEX.formatHex(blob, 3 + arnBytes, 35 + arnBytes))
        .flatMap(
            key ->
                blob[0] == 2
                    ? Primitives.salted(
                        key,
                        utf8("coffer/kms-use/v2"),
                        blob,
                        35 + arnBytes,
                        HEX.parseHex(sealed.context()))
                    : Primitives.gcm(
                        key,
                        copyOfRange(blob, textAt - 12, textAt),
                        authenticated,
                        copyOfRange(blob, textAt, blob.length)));
  }

  /** Tries each opened key with each bucket, because a row that was found has lost its row key. */
  private List<Segment> segments() {
    var wrappingKeys = rows.sealedKeys.stream().flatMap(key -> open(key).stream()).toList();
    var segments = new ArrayList<Segment>();
    for (var extent : rows.extents) {
      for (var bucketId : rows.bucketIds) {
        var binding = utf8("\0\40" + bucketId + "\0\40" + extent.streamId());
        for (var wrappingKey : wrappingKeys) {
          var layers = layers(extent, wrappingKey, binding);
          int full = 65_552 - 16 * layers.size();
          for (int at = 0; !layers.isEmpty() && at < extent.length(); at += full) {
            int left = extent.length() - at;
            segments.add(new Segment(layers, at / full, Math.min(left, full), left <= full));
          }
        }
      }
    }
    return segments;
  }

  private static List<Segment.Layer> layers(
      FoundRows.Extent extent, byte[] wrappingKey, byte[] binding) {
    var wrapped = HEX.parseHex(extent.wrappedKeys());
    var layers = new ArrayList<Segment.Layer>();
    for (int layer = 0; layer < wrapped.length / 61; layer++) {
      var key = copyOfRange(wrapped, 61 * layer, 61 * (layer + 1));
      var header = copyOfRange(HEX.parseHex(extent.headers()), 72 * layer, 72 * (layer + 1));
      Primitives.gcm(
              wrappingKey,
              copyOfRange(key, 1, 13),
              concat(copyOfRange(key, 0, 1), binding),
              copyOfRange(key, 13, 61))
          .ifPresent(dataKey -> layers.add(new Segment.Layer(dataKey, header, binding)));
    }
    return layers;
  }

  private static void forEachFile(Path path, BiConsumer<Path, byte[]> visitor) throws IOException {
    try {
      if (Files.isRegularFile(path)) {
        visitor.accept(path, Files.readAllBytes(path));
      } else if (Files.isDirectory(path) && !Files.isSymbolicLink(path)) {
        try (var entries = Files.newDirectoryStream(path)) {
          for (var entry : entries) {
            forEachFile(entry, visitor);
          }
        }
      }
    } catch (NoSuchFileException deleted) {
      // The node is running, and has deleted it meanwhile.
    }
  }
}
