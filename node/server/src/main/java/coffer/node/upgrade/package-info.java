/**
 * The one-time conversions of data that earlier releases stored. A reader of the live path can skip
 * this package: only the start of a node calls it.
 *
 * <h2>Conversions</h2>
 *
 * In the order in which they begin. Each can be repeated after a crash.
 *
 * <ol>
 *   <li>{@link FolderUpgrade}, from any earlier release. It runs before the index is opened: it
 *       tries the settings, checks the {@link PeerReleases}, and raises the version in the file
 *       {@code identity}, which marks it as complete. A node that joins checks its peers too.
 *   <li>{@link RowEncryption}, from 0.5.0 and earlier. It runs in the background once the index is
 *       open, and again when plain rows arrive from another replica. It is complete when the
 *       progress row of each replica has left the stage {@code ENCRYPTING}; {@code root-key.check}
 *       then records that no row of 0.1.0 is left. The step, {@code index.database.RowConversion},
 *       stays with the database, since it needs the write lock and commits its position in the
 *       batch of the rows. A rotation of the root key runs the same step on a stopped index.
 *   <li>{@link DestinationBackfill}, from 0.3.0. It runs whenever a node becomes the leader of the
 *       region, before replication sends anything. Nothing marks it as complete: it writes only
 *       where a destination has no owner.
 *   <li>{@link ChecksumConversion}, which {@link SealingWorker} starts, from 0.5.0 and earlier. It
 *       runs on each group's leader while the node serves, from feature level 6 on, and again after
 *       a restore of unsealed checksums. It is complete when the group's {@code SealingProgress} is
 *       {@code DONE}, or a scan of a small group finds nothing. The search, {@code
 *       index.OpenChecksums}, stays with the row codecs, and the step, {@code
 *       object.ChecksumSealing}, is also part of changing an object's encryption.
 * </ol>
 *
 * <h2>Conversions that stay elsewhere</h2>
 *
 * Most are one case of a mechanism that new stores need too.
 *
 * <ul>
 *   <li>{@code config.FolderModes} restricts a folder of 0.1.0 to its owner when it is opened, as
 *       it does a folder that was copied with other modes. The mode of {@code identity} changes
 *       last.
 *   <li>{@code folder.part.StoreParts} gives a folder of 0.2.0 or earlier its first records at the
 *       start, as it does a new folder.
 *   <li>{@code folder.host.HostSecrets} moves the root key and the root credentials of 0.5.0 and
 *       earlier to the host folder, right after the {@link FolderUpgrade}, and leaves links. It
 *       does the same with a key that an operator has put into the data folder.
 *   <li>{@code index.database.RowInstallation.dropHalf} deletes a snapshot that 0.2.0 or earlier
 *       had partly installed, and then its marker row. It needs the database before any row is
 *       read.
 *   <li>{@code index.CountedBuckets} counts the objects of 0.1.0 and lists the blobs of 0.2.0 and
 *       earlier in the background, as it does whenever counts or lists are invalid. They are valid
 *       when they have the index of the last applied log entry.
 *   <li>{@code index.erasure.Eraser} erases the plain rows and log entries that the {@link
 *       RowEncryption} has left in files, from feature level 6 on, in the same pass as deleted
 *       keys. The progress row then has the stage {@code DONE}. The database and the status share
 *       its type, {@code index.conversion.ConversionProgress}, so that cannot be in this package
 *       either.
 *   <li>{@code storage.disk.StoreFormat} raises {@code chunks/format} of 0.2.0 and earlier to 4
 *       when the store is opened. {@code CatalogueAudit} then builds the catalogue up to the stage
 *       {@code Complete}, as it does after damage.
 *   <li>{@code object.lifecycle.Recoding} turns the small objects of 0.3.0 and earlier from copies
 *       into shards, as it does all others when a layout gets a code. It stores no progress.
 *   <li>{@code index.log.file.LostRenames} repeats, before a log is opened, the renames that 0.5.0
 *       and earlier did not flush. This release does not flush purges either.
 *   <li>{@code backup.format.SecondCopies} gives the files of backups of 0.4.0 and earlier their
 *       second copies in a repair, as it does those that have lost one.
 * </ul>
 *
 * <h2>Checks that convert nothing</h2>
 *
 * These run at every start. {@code config.UserPolicyReview} and {@code start.LegacyConfigurations}
 * log the policies and configurations that an earlier release accepted and this one would refuse.
 * They use the validation of the HTTP API, which this package must not import. {@code
 * config.Exposure} refuses to turn on TLS by default for a folder that was served without it.
 *
 * <h2>Readers of old formats</h2>
 *
 * They stay beside their codecs for good, since old data that nobody rewrites, and old backups,
 * must still open. {@code runtime.mark.StoredVersion} lists the files with a version, and {@code
 * docs/design/formats.md} has all formats. The larger readers are:
 *
 * <ul>
 *   <li>rows and log entries: {@code index.row.RowBinding}, and {@code RowGuard}, {@code
 *       EntryCipher} and {@code EntryChain} in {@code index.database};
 *   <li>blobs: {@code storage.disk.LargeBlob} for those in tables, and {@code
 *       peer.placement.Placement} for those that are placed by hash;
 *   <li>backups: {@code Manifest} and {@code PackReader} in {@code backup.format};
 *   <li>what clients hold: {@code object.UploadIds} and {@code coffer.kms.key.CiphertextBlob}.
 * </ul>
 */
@NullMarked
package coffer.node.upgrade;

import org.jspecify.annotations.NullMarked;
