package coffer.http.sqs;

import coffer.iam.operation.Fields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The entries of a batch by their ids. Each succeeds unless it is refused. */
final class EntryBatch {
  static final int ENTRIES_MAX = 10;

  private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,80}");

  private final Map<String, Parameters> entries = new LinkedHashMap<>();
  private final List<Fields> failed = new ArrayList<>();

  /** Fails if the batch as a whole is invalid. */
  EntryBatch(Parameters call) {
    var given = call.entries("Entries");
    if (given.isEmpty()) {
      throw new SqsException(SqsError.EmptyBatchRequest, "The batch has no entries.");
    }
    if (given.size() > ENTRIES_MAX) {
      throw new SqsException(
          SqsError.TooManyEntriesInBatchRequest,
          "A batch can have %d entries; this one has %d.".formatted(ENTRIES_MAX, given.size()));
    }
    for (var entry : given) {
      var id = entry.text("Id").orElse("");
      if (!ID.matcher(id).matches()) {
        throw new SqsException(
            SqsError.InvalidBatchEntryId,
            "The id of an entry must have 1 to 80 letters, digits, hyphens or underscores.");
      }
      if (entries.put(id, entry) != null) {
        throw new SqsException(SqsError.BatchEntryIdsNotDistinct, "Id " + id + " repeated.");
      }
    }
  }

  /** Reads each entry, and refuses those for which that fails; returns the others in order. */
  <T> Map<String, T> read(Function<Parameters, T> reader) {
    var read = new LinkedHashMap<String, T>();
    for (var entry : new LinkedHashMap<>(entries).entrySet()) {
      try {
        read.put(entry.getKey(), reader.apply(entry.getValue()));
      } catch (SqsException refused) {
        refuse(entry.getKey(), refused);
      }
    }
    return read;
  }

  void refuse(String id, SqsException why) {
    entries.remove(id);
    failed.add(
        new Fields()
            .with("Id", id)
            .with("SenderFault", true)
            .with("Code", why.error().code())
            .with("Message", why.sentence()));
  }

  Fields result() {
    var successful = entries.keySet().stream().map(id -> new Fields().with("Id", id)).toList();
    return new Fields().with("Successful", successful).with("Failed", failed);
  }
}
