package coffer.node.index.decision;

import coffer.node.index.row.IndexView;
import coffer.node.index.row.ObjectRow;
import coffer.node.index.row.RowKeys;
import coffer.node.index.row.UploadCodec;
import coffer.store.object.ObjectInfo;
import coffer.store.object.Objects;
import coffer.store.object.Uploads;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Optional;

/** The pages of object and upload listings, in the byte order of keys. Pure functions. */
final class Listings {
  private Listings() {}

  static Objects.Listing objects(IndexView view, Objects.ListQuery query) {
    BucketDecisions.require(view, query.bucket());
    var id = query.bucket().id();
    var prefix = RowKeys.utf8(query.prefix());
    var delimiter = RowKeys.utf8(query.delimiter());
    var after = RowKeys.utf8(query.after());
    var objects = new ArrayList<ObjectInfo>();
    var prefixes = new ArrayList<String>();
    try (var stored = new ObjectRollup(view, id, prefix, delimiter);
        var begun = new UploadRollup(view, id, prefix, delimiter)) {
      stored.start(after);
      skipUpTo(stored, after);
      var uploadsToo = query.uploadsToo() && delimiter.length > 0;
      if (uploadsToo) {
        begun.start(after);
        skipUpTo(begun, after);
      }
      var last = "";
      var room = new PageRoom(query.limit());
      while (stored.valid() || (uploadsToo && begun.valid())) {
        var order = uploadsToo ? compare(stored, begun) : -1;
        if (order >= 0 && !begun.isCommonPrefix()) {
          begun.next(); // uploads contribute common prefixes only
          continue;
        }
        if (room.isFull()) {
          return new Objects.Listing(objects, prefixes, Optional.of(last));
        }
        var name = order <= 0 ? stored.name() : begun.name();
        last = text(name);
        if (order <= 0 && !stored.isCommonPrefix()) {
          var object = ObjectRow.decodeInfo(last, stored.cursor().value());
          objects.add(object);
          room.take(name, object.headers(), object.encryption());
        } else {
          prefixes.add(last);
          room.take(name);
        }
        if (order <= 0) {
          stored.next();
        }
        if (order >= 0) {
          begun.next();
        }
      }
      return new Objects.Listing(objects, prefixes, Optional.empty());
    }
  }

  /**
   * Compares by name; an exhausted iterator sorts last. An object and a common prefix never share a
   * name.
   */
  private static int compare(Rollup one, Rollup other) {
    if (!one.valid()) {
      return 1;
    }
    return other.valid() ? Arrays.compareUnsigned(one.name(), other.name()) : -1;
  }

  private static void skipUpTo(Rollup names, byte[] after) {
    while (after.length > 0 && names.valid() && Arrays.compareUnsigned(names.name(), after) <= 0) {
      names.next();
    }
  }

  static Uploads.Listing uploads(IndexView view, Uploads.ListQuery query) {
    BucketDecisions.require(view, query.bucket());
    var prefix = RowKeys.utf8(query.prefix());
    var delimiter = RowKeys.utf8(query.delimiter());
    var after = RowKeys.utf8(query.afterKey());
    var uploads = new ArrayList<Uploads.Upload>();
    var prefixes = new ArrayList<String>();
    try (var names = new UploadRollup(view, query.bucket().id(), prefix, delimiter)) {
      names.start(after);
      if (names.valid() && isBefore(names, after, query.afterUploadId())) {
        names.seek(nextUpload(query));
      }
      while (names.valid() && isBefore(names, after, query.afterUploadId())) {
        names.next();
      }
      var lastKey = "";
      var room = new PageRoom(query.limit());
      var lastId = Optional.<String>empty();
      for (; names.valid(); names.next()) {
        if (room.isFull()) {
          return new Uploads.Listing(uploads, prefixes, Optional.of(lastKey), lastId);
        }
        lastKey = text(names.name());
        lastId = Optional.empty();
        if (names.isCommonPrefix()) {
          prefixes.add(lastKey);
          room.take(names.name());
        } else {
          var uploadId = RowKeys.uploadName(names.cursor().key()).uploadId();
          lastId = Optional.of(uploadId);
          var upload = UploadCodec.decode(lastKey, uploadId, names.cursor().value()).upload();
          uploads.add(upload);
          room.take(names.name(), upload.headers(), upload.encryption());
        }
      }
      return new Uploads.Listing(uploads, prefixes, Optional.empty(), Optional.empty());
    }
  }

  /** The row of the last upload of the page before, or the end of its key's rows. */
  private static byte[] nextUpload(Uploads.ListQuery query) {
    var row = RowKeys.upload(query.bucket().id(), query.afterKey(), query.afterUploadId());
    return query.afterUploadId().isEmpty() ? RowKeys.prefixEnd(row) : row;
  }

  private static boolean isBefore(Rollup names, byte[] after, String afterUploadId) {
    if (after.length == 0) {
      return false;
    }
    var order = Arrays.compareUnsigned(names.name(), after);
    if (order != 0 || names.isCommonPrefix() || afterUploadId.isEmpty()) {
      return order <= 0;
    }
    var uploadId = RowKeys.uploadName(names.cursor().key()).uploadId();
    return Arrays.compareUnsigned(RowKeys.utf8(uploadId), RowKeys.utf8(afterUploadId)) <= 0;
  }

  private static String text(byte[] name) {
    return new String(name, StandardCharsets.UTF_8);
  }
}
