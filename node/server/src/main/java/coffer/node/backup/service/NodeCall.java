package coffer.node.backup.service;

import coffer.audit.AuditSurvey;
import coffer.kms.rootkey.RootKey;
import coffer.node.index.LastBackup;
import coffer.node.index.NewIds;
import coffer.node.index.ObjectRestore.Target;
import coffer.node.peer.placement.Scope;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A call to a node's {@link BackupService}, from a command or from another node: u32 length of the
 * call as JSON, that JSON, then bytes whose meaning depends on the call. Unknown members are
 * ignored.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "t")
public sealed interface NodeCall {
  /** Limit of a call or an answer in bytes, with room for what surrounds the data. */
  int DATA_BYTES_MAX = 4 << 20;

  /** Limit of the chunks or blobs that one call names. */
  int CHUNKS_MAX = 2048;

  ObjectMapper JSON = mapper();

  /** Asks for the {@link Description}. */
  record Describe() implements NodeCall {}

  /**
   * Keeps garbage from being deleted for the next minutes, on every node of the cluster.
   *
   * @param here whether on this node alone
   */
  record Hold(String job, boolean here) implements NodeCall {}

  /** Saves the rows of a group as they are now; the answer is a {@link Frozen}. */
  record Freeze(String job, String group) implements NodeCall {}

  /**
   * Lists the blobs that rows of a saved table refer to, see {@code BlobList}, in a new file; the
   * answer is a {@link Listed}. In steps, since a table may stand for gigabytes of long values.
   *
   * @param after empty at first, then {@link Listed#next}
   */
  record ListBlobs(String job, String group, String table, String after) implements NodeCall {}

  /**
   * A list of blobs so far.
   *
   * @param next null when it is whole
   */
  record Listed(String name, long bytes, String source, @Nullable String next) {}

  /** Reads a part of a saved file. */
  record ReadFile(String job, String group, String name, long offset, int length)
      implements NodeCall {}

  /** Reports that a saved file has a wrong checksum. The answer is a {@link Replacement}. */
  record ReportDamage(String job, String group, String name) implements NodeCall {}

  /** Where an intact copy of a damaged file is. */
  enum Replacement {
    /** The saved file is intact on the disk, and can be read again. */
    SAME_FILE,
    /** A later {@link Freeze} takes the rows of another node, or of a mirror. */
    OTHER_REPLICA,
    NONE
  }

  /** Asks for the {@link AuditLogs} of all nodes. */
  record ListAuditLogs() implements NodeCall {}

  /**
   * The best copy of each audit log.
   *
   * @param silent the nodes that did not answer
   */
  record AuditLogs(List<AuditSurvey.Offer> logs, List<String> silent) {}

  /** Reads a part of a file of an audit log. */
  record ReadAuditLog(String holder, String log, long file, long offset, int length)
      implements NodeCall {}

  /** Records that a backup has saved everything. */
  record Succeeded(LastBackup backup) implements NodeCall {}

  /** Asks for the key of the codes of a group's rows, under a root key as in {@link FileKey}. */
  record RowKey(String group, @Nullable String rootKey) implements NodeCall {}

  /** Gives the restored objects of a bucket whose row is lost a new one. The answer is its name. */
  record AdoptObjects(String group, String bucketId, long millis) implements NodeCall {}

  /** Deletes what {@link Freeze} saved, and ends the hold. */
  record Release(String job, boolean here) implements NodeCall {}

  /**
   * Reads chunks of blobs. The answer has for each its length and its bytes, or -1 if no node has
   * it.
   */
  record ReadChunks(String group, List<Chunk> chunks) implements NodeCall {}

  /**
   * A chunk of a blob.
   *
   * @param storedBytes length of the blob
   */
  record Chunk(String blob, int number, long storedBytes) {}

  /**
   * Asks for the key of a file of the index, see {@code FileCipher}.
   *
   * @param rootKey that of the backup; null for the present one
   */
  record FileKey(String stored, @Nullable String rootKey) implements NodeCall {}

  /** Authenticates a digest under a root key, which is named as in {@link FileKey}. */
  record Seal(String digest, @Nullable String rootKey) implements NodeCall {}

  /** Asks for the {@link RestoreMark.Progress} of a restore that has begun; nothing without one. */
  record FindRestore() implements NodeCall {}

  /** Notes the progress of a restore. */
  record MarkRestore(RestoreMark.Progress progress) implements NodeCall {}

  /** Notes the end of a restore. */
  record EndRestore() implements NodeCall {}

  /** Whether a group has no data that a restore would mix with. */
  record IsEmpty(String group) implements NodeCall {}

  /** Writes rows, which follow the call. */
  record WriteRows(String from, String to, boolean unbound) implements NodeCall {}

  /** Writes delete markers for the objects that a restore leaves out, whose rows follow. */
  record HideObjects(String from, String to, boolean unbound) implements NodeCall {}

  /** Has no effect. Release 0.5.0 sends it before it restores a bucket. */
  record RequireObjectRestore() implements NodeCall {}

  /**
   * Asks for the {@link FoundBucket} that gets the objects of a saved one, whose row follows.
   *
   * @param zone of a directory bucket
   * @param millis the time, since 1970
   * @param create whether to create it if there is none
   */
  record OpenBucket(
      From from, String saved, String name, @Nullable String zone, long millis, boolean create)
      implements NodeCall {}

  /**
   * Asks whether the cluster has the key whose saved row follows: 1 or 0. A warning for the
   * operator may follow the 1, in UTF-8.
   *
   * @param restore whether to restore a KMS key that it lacks
   * @param savedAt the time of the backup
   * @param materialId that of the objects to restore
   */
  record EnsureKey(boolean unbound, boolean restore, String savedAt, String materialId)
      implements NodeCall {}

  /** Asks for the placement of each saved version whose row follows. */
  record PlanObjects(From from, Target target, NewIds ids) implements NodeCall {}

  /** Writes saved versions, whose rows follow; answered as {@link WriteRows}. */
  record WriteObjects(From from, Target target, NewIds ids) implements NodeCall {}

  /**
   * The origin of saved rows.
   *
   * @param unbound whether they may lack an authentication code
   */
  record From(String group, boolean unbound) {}

  /**
   * The bucket that gets objects.
   *
   * @param id null while there is none
   * @param group has its rows; while there is none, a group of the scope that its blobs will have
   * @param expiring whether it has lifecycle rules: disabled ones if created, else enabled ones
   * @param copies whether its blobs get ids that keep them from being coded
   */
  record FoundBucket(
      @Nullable String id, String group, boolean created, boolean expiring, boolean copies) {}

  /**
   * Writes chunks, which follow the call one after the other. Those of one blob come in order, and
   * other blobs only after its last.
   */
  record WriteChunks(String group, List<Chunk> chunks) implements NodeCall {}

  /** Asks for each blob whether all its copies or shards are where they belong: 1 or 0. */
  record FindBlobs(String group, List<String> blobs) implements NodeCall {}

  /**
   * A node and its cluster.
   *
   * @param groups those of the whole cluster, the region's last
   * @param alone whether the node has no cluster, and takes the buckets of every zone
   * @param unbound whether the index may have rows without an authentication code
   * @param rootKey a value by which the root key is recognized
   * @param sealed small files of the data folder, encrypted, by name
   * @param earlierRootKeys those that the root key has replaced
   * @param rotating whether rows may still be under one of these
   * @param storage how it stores blobs, for example {@code 3 copies}
   * @param otherGroups the ids of the scopes of the groups that are not named like them
   * @param servedFolders the file systems whose files no backup has, as they are named to people
   * @param readsAuditLogs whether it knows {@link ListAuditLogs}, as release 0.5.0 does not
   * @param keyCustody whether the root key outlives the machine
   */
  record Description(
      String cluster,
      String node,
      String zone,
      List<String> groups,
      boolean alone,
      boolean unbound,
      String rootKey,
      Map<String, byte[]> sealed,
      List<String> earlierRootKeys,
      boolean rotating,
      String storage,
      Map<String, String> otherGroups,
      List<String> servedFolders,
      boolean readsAuditLogs,
      KeyCustody keyCustody) {

    public Description {
      otherGroups = Map.copyOf(otherGroups);
      // Release 0.5.0 sends neither of these.
      servedFolders = servedFolders == null ? List.of() : List.copyOf(servedFolders);
      keyCustody = keyCustody == null ? KeyCustody.ON_MACHINE : keyCustody;
    }

    /** A command of release 0.5.0 makes some calls only to a node that says that it knows them. */
    @JsonAnyGetter
    Map<String, Boolean> knownCalls() {
      return Map.of("restoresObjects", true, "findsBlobs", true, "checksIndex", true);
    }

    /** The fingerprints of the root key and of those that it has replaced. */
    public List<String> fingerprints() {

      return Stream.concat(Stream.of(rootKey), earlierRootKeys.stream())
          .map(RootKey::fingerprint)
          .toList();
    }

    /** Whether the node has that root key, as the present one or an earlier one. */
    public boolean has(String key) {
      return rootKey.equals(key) || earlierRootKeys.contains(key);
    }

    /** The name of the group that takes new buckets of the scope; empty if it has no node. */
    public Optional<String> groupOf(Scope scope) {
      return groups.stream()
          .filter(group -> otherGroups.getOrDefault(group, group).equals(scope.id()))
          .findFirst();
    }

    public boolean rotated() {
      return !earlierRootKeys.isEmpty();
    }
  }

  /**
   * The saved files of a group.
   *
   * @param rootKey that of the codes of its rows
   * @param otherGroups as in a {@link Description}, once the files were saved
   */
  record Frozen(List<SavedFile> files, String rootKey, Map<String, String> otherGroups) {
    public Frozen {

      otherGroups = Map.copyOf(otherGroups);
    }
  }

  /**
   * A saved file.
   *
   * @param source equal for the same unchanged file in two backups
   */
  record SavedFile(String name, long bytes, String source) {}

  private static ObjectMapper mapper() {
    var mapper = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    Arrays.stream(NodeCall.class.getPermittedSubclasses())
        .map(call -> new NamedType(call, call.getSimpleName()))
        .forEach(mapper::registerSubtypes);
    return mapper;
  }

  /** Encodes the call. */
  default byte[] with(byte[] data) throws IOException {
    var json = JSON.writerFor(NodeCall.class).writeValueAsBytes(this);
    return ByteBuffer.allocate(Integer.BYTES + json.length + data.length)
        .putInt(json.length)
        .put(json)
        .put(data)
        .array();
  }

  /**
   * A decoded call.
   *
   * @param data after the JSON
   */
  record Received(NodeCall call, ByteBuffer data) {
    /** A copy of the data. */
    byte[] bytes() {
      var bytes = new byte[data.remaining()];
      data.duplicate().get(bytes);
      return bytes;
    }

    static Received of(byte[] bytes) throws IOException {
      var all = ByteBuffer.wrap(bytes);
      int length = all.remaining() < Integer.BYTES ? -1 : all.getInt();
      if (length < 0 || length > all.remaining()) {
        throw new IOException("a malformed call");
      }
      var call = JSON.readValue(bytes, Integer.BYTES, length, NodeCall.class);
      return new Received(call, all.position(Integer.BYTES + length).slice());
    }
  }
}
