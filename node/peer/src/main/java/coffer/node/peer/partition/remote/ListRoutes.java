package coffer.node.peer.partition.remote;

import coffer.node.peer.PeerPath;
import coffer.node.peer.partition.Horizon;
import coffer.node.peer.partition.SplitDigest;
import coffer.node.peer.route.BodyCodec;
import coffer.node.peer.route.Nothing;
import coffer.node.peer.route.PeerRoute;
import java.io.DataInput;
import java.io.DataOutput;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The questions to a replica about the blobs of its group. {@link ListHandler} answers them. */
final class ListRoutes {
  /** How long one call scans rows. The scans of several nodes take turns. */
  static final Duration SCAN_STEP = Duration.ofSeconds(1);

  /** The most calls that wait for a reader, and for the scanner. */
  static final int WAITING_MAX = 128;

  /** A replica waits up to ten seconds for its rows, after it has found its leader. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /**
   * A question about a group.
   *
   * @param ticket the reply to the latest barrier; a barrier itself sends 0
   */
  record Request<Q>(String group, Purpose purpose, long ticket, Q question) {}

  record CutAt(int partition, Horizon horizon) {}

  record Page(int partition, Optional<String> after, int limit) {}

  record Scan(byte[] from, List<String> sought) {}

  /** The reply is the ticket. */
  static final PeerRoute<Request<Nothing>, Long> BARRIER =
      new PeerRoute<>(
          PeerPath.LIST_BARRIER,
          request((_, _) -> {}, _ -> Nothing.NOTHING),
          ListCodec.message(DataOutput::writeLong, DataInput::readLong),
          TIMEOUT);

  static final PeerRoute<Request<Nothing>, List<SplitDigest>> DIGESTS =
      new PeerRoute<>(
          PeerPath.LIST_DIGESTS,
          request((_, _) -> {}, _ -> Nothing.NOTHING),
          ListCodec.message(ListCodec::writeDigests, ListCodec::readDigests),
          TIMEOUT);

  static final PeerRoute<Request<CutAt>, Optional<ListCodec.CutEntries>> CUT =
      new PeerRoute<>(
          PeerPath.LIST_CUT,
          request(
              (out, cut) -> {
                out.writeInt(cut.partition());
                out.writeLong(cut.horizon().millis());
              },
              in -> new CutAt(ListCodec.readPartition(in), new Horizon(in.readLong()))),
          ListCodec.message(ListCodec::writeCut, ListCodec::readCut),
          TIMEOUT);

  static final PeerRoute<Request<Page>, List<ListCodec.Entry>> PAGE =
      new PeerRoute<>(
          PeerPath.LIST_PAGE,
          request(
              (out, page) -> {
                out.writeInt(page.partition());
                ListCodec.writeIds(out, page.after().stream().toList());
                out.writeInt(page.limit());
              },
              in ->
                  new Page(
                      ListCodec.readPartition(in),
                      ListCodec.readIds(in, 1).stream().findFirst(),
                      ListCodec.readNumber(in, ListCodec.ENTRIES_MAX))),
          ListCodec.message(ListCodec::writeEntries, ListCodec::readEntries),
          TIMEOUT);

  static final PeerRoute<Request<List<String>>, List<ListCodec.Entry>> FIND =
      new PeerRoute<>(
          PeerPath.LIST_FIND,
          request(ListCodec::writeIds, in -> ListCodec.readIds(in, ListCodec.ENTRIES_MAX)),
          ListCodec.message(ListCodec::writeEntries, ListCodec::readEntries),
          TIMEOUT);

  /** A step of a scan may wait for one of each other node. */
  static final PeerRoute<Request<Scan>, ReplicaList.Scanned> SCAN =
      new PeerRoute<>(
          PeerPath.LIST_SCAN,
          request(
              (out, scan) -> {
                ListCodec.writePosition(out, scan.from());
                ListCodec.writeIds(out, scan.sought());
              },
              in ->
                  new Scan(
                      ListCodec.readPosition(in), ListCodec.readIds(in, ListCodec.SOUGHT_MAX))),
          ListCodec.message(ListCodec::writeScanned, ListCodec::readScanned),
          SCAN_STEP.multipliedBy(WAITING_MAX).plus(TIMEOUT));

  private ListRoutes() {}

  private static <Q> BodyCodec<Request<Q>> request(
      ListCodec.Writing<Q> writing, ListCodec.Reading<Q> reading) {
    return ListCodec.message(
        (out, request) -> {
          out.writeUTF(request.group());
          out.writeBoolean(request.purpose() == Purpose.SWEEP);
          out.writeLong(request.ticket());
          writing.to(out, request.question());
        },
        in ->
            new Request<>(
                in.readUTF(),
                in.readBoolean() ? Purpose.SWEEP : Purpose.REPAIR,
                in.readLong(),
                reading.from(in)));
  }
}
