package coffer.lab.report;

import coffer.lab.gateway.Change;
import coffer.lab.gateway.Content;
import java.util.LinkedHashMap;
import java.util.Optional;

/** The contents of the parts of multipart uploads that are under way. Not thread-safe. */
final class UploadedParts {
  private static final int PARTS_MAX = 100_000;

  private record Part(String uploadId, String number) {}

  private final LinkedHashMap<Part, Content> parts = new LinkedHashMap<>();

  /**
   * @param acknowledged if not, the part may be this one or the one before
   */
  void add(Change.PartStored stored, boolean acknowledged) {
    var part = new Part(stored.uploadId(), stored.number());
    if (acknowledged && stored.content().isPresent()) {
      parts.put(part, stored.content().get());
    } else if (!stored.content().equals(Optional.ofNullable(parts.get(part)))) {
      parts.remove(part);
    }
    if (parts.size() > PARTS_MAX) {
      parts.pollFirstEntry();
    }
  }

  /** Returns the content of the object; empty if that of a part is not known. */
  Optional<Content> joined(Change.Completed upload) {
    var whole = Content.EMPTY;
    for (var number : upload.numbers()) {
      var next = parts.get(new Part(upload.uploadId(), number));
      if (next == null) {
        return Optional.empty();
      }
      whole = whole.followedBy(next);
    }
    return Optional.of(whole);
  }
}
