package coffer.http.batch.manifest;

import static coffer.http.batch.manifest.ManifestObjects.invalid;

import coffer.store.checksum.Hashes;
import coffer.store.job.JobObjects;
import coffer.store.job.Manifest;
import coffer.store.job.TaskSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of an inventory report in CSV, file by file. A compressed file can only be read from
 * its start, so after an interruption the rows that are done are unpacked again, and skipped.
 */
final class InventoryTasks implements TaskSource {
  private final JobObjects objects;
  private final JobObjects.Found listing;
  private final RowTasks tasks;
  private InventoryFiles report;
  private Position position;
  private @Nullable Open open;

  /**
   * @param file from 0
   * @param etag of that file, once it has been begun
   * @param place in its unpacked content
   */
  record Position(
      int file, @Nullable String etag, CsvRows.Place place, RowTasks.@Nullable First first) {}

  private record Open(String etag, DigestInputStream packed, InputStream unpacked, CsvRows rows) {}

  InventoryTasks(Manifest.Inventory manifest, Optional<String> saved, JobObjects objects) {
    this.objects = objects;
    this.position =
        saved
            .map(text -> Json.read(text, Position.class))
            .orElse(new Position(0, null, CsvRows.Place.START, null));
    this.listing = ManifestObjects.pinned(manifest.location(), objects);
    this.report = InventoryFiles.read(listing, position.file(), objects);
    this.tasks = RowTasks.ofInventory(report.fields(), position.first());
  }

  @Override
  public Page next() {
    if (report.count() == 0) {
      return new Page(List.of(), 0, Optional.empty());
    }
    if (report.file(position.file()).isEmpty()) {
      report = InventoryFiles.read(listing, position.file(), objects);
    }
    var file = report.file(position.file()).orElseThrow();
    var name = RowException.shown(file.key().substring(file.key().lastIndexOf('/') + 1));
    try {
      var current = open == null ? open(file, name) : open;
      open = current;
      var page = tasks.page(current.rows(), " of " + name);
      if (current.rows().hasNext()) {
        position =
            new Position(position.file(), current.etag(), current.rows().place(), tasks.first());
      } else {
        requireChecksum(file, name, current.packed());
        close();
        position = new Position(position.file() + 1, null, CsvRows.Place.START, tasks.first());
      }
      boolean more = position.file() < report.count();
      return page.before(more ? Optional.of(Json.write(position)) : Optional.empty());
    } catch (IOException notGzip) {
      throw invalid("The inventory's file " + name + " is incomplete, or not in the gzip format.");
    }
  }

  private Open open(InventoryFiles.File file, String name) throws IOException {
    var etag = position.etag();
    var object =
        etag == null
            ? objects.find(report.bucket(), file.key(), Optional.empty())
            : ManifestObjects.pinned(
                new Manifest.Location(report.bucket(), file.key(), Optional.empty(), etag),
                objects);
    var packed = new DigestInputStream(ManifestObjects.read(object, 0, objects), Hashes.md5());
    InputStream outermost = packed;
    try {
      outermost = new UnpackedFile(packed, name, UnpackedFile.BYTES_MAX);
      outermost.skipNBytes(position.place().offset());
      return new Open(
          object.location().etag(), packed, outermost, new CsvRows(outermost, position.place()));
    } catch (IOException | RuntimeException failed) {
      outermost.close();
      throw failed;
    }
  }

  private static void requireChecksum(
      InventoryFiles.File file, String name, DigestInputStream packed) throws IOException {
    packed.transferTo(OutputStream.nullOutputStream());
    var md5 = HexFormat.of().formatHex(packed.getMessageDigest().digest());
    if (!file.md5().orElse(md5).equalsIgnoreCase(md5)) {
      throw invalid(
          "The inventory's file " + name + " has changed: its MD5 is not that in manifest.json.");
    }
  }

  @Override
  public void close() {
    if (open != null) {
      ManifestObjects.close(open.unpacked());
      open = null;
    }
  }
}
