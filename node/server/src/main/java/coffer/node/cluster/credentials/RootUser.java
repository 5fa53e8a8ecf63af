package coffer.node.cluster.credentials;

import coffer.node.config.RootCredentials;
import coffer.node.config.StartException;
import coffer.stage.Reason;
import coffer.store.identity.ConfiguredIdentities.Credentials;
import coffer.store.identity.Identities;
import coffer.worker.Worker;
import coffer.worker.Workers;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The root user of a node whose credentials Coffer generated. A rotation is a row of the replicated
 * key ring: it takes effect on all nodes as a change of IAM does, also on one that was down. Each
 * node then brings its file {@code root-credentials} up to date.
 */
public final class RootUser implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RootUser.class);

  private final RootCredentialsRow row;
  private final RotatedIdentities identities;
  private final Consumer<Credentials> file;

  private final Worker saving;
  private Credentials saved;

  /**
   * @param saved the credentials in the file
   * @param file replaces the content of the file
   * @param configured the identities for given root credentials
   */
  public RootUser(
      RootCredentialsRow row,
      Credentials saved,
      Consumer<Credentials> file,
      Function<Credentials, Identities> configured,
      Workers workers) {
    this.row = row;
    this.identities = new RotatedIdentities(row, saved, configured);
    this.saved = saved;
    this.file = file;

    saving = workers.every(Duration.ofSeconds(1), "saving rotated root credentials", this::save);
    saving.runNow(Worker.IDLE);
  }

  /** The configured identities, which follow each rotation at once. */
  public Identities identities() {
    return identities;
  }

  /** The credentials of the last rotation. */
  public Credentials credentials() {
    return identities.root();
  }

  /** Replaces the credentials of all nodes by new random ones. Blocks. */
  public Rotation rotate() {
    var next = RootCredentials.generate();
    try {
      if (!row.write(next).toCompletableFuture().join()) {
        return new Rotation.Failed("another rotation ran at the same time: run the command again");
      }
    } catch (CompletionException failed) {
      return new Rotation.Failed(
          "the rotation is not confirmed, and the old credentials may still work: run the command"
              + " again when coffer status shows a leader of the region");
    }
    if (!identities.root().equals(next)) {
      return new Rotation.Failed(
          "the rotation is stored, but this node has not applied it: run the command again when"
              + " coffer status ends with healthy");
    }
    try {
      save();
    } catch (StartException unsaved) {
      return new Rotation.Failed("the old credentials are revoked, but " + Reason.of(unsaved));
    }
    return new Rotation.Done(next.accessKeyId());
  }

  private synchronized void save() {
    var present = identities.root();
    if (!present.equals(saved)) {
      file.accept(present);
      saved = present;
      LOG.info("the root user now has the access key {}", present.accessKeyId());
    }
  }

  @Override
  public void close() {
    saving.stop();
    saving.awaitEnd(Worker.IDLE);
  }
}
