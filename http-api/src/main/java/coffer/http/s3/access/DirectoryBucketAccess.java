package coffer.http.s3.access;

import coffer.http.auth.Caller;
import coffer.http.auth.S3Call;
import coffer.http.auth.SessionTicket;
import coffer.http.auth.SessionTickets;
import coffer.http.s3.access.Access.Need;
import coffer.http.s3.access.AccessPointAccess.Question;
import coffer.http.s3.access.S3CallContext.Subject;
import coffer.store.bucket.Bucket;
import java.util.List;
import java.util.Optional;

/**
 * The authorization for directory buckets: requests for objects need a session, or permission to
 * create one, and identity policies decide about the bucket's configuration.
 */
final class DirectoryBucketAccess {
  /** The actions of directory buckets that only identity policies can allow. */
  private static final List<String> CONTROL_ACTIONS =
      List.of(
          "s3express:CreateBucket",
          "s3express:DeleteBucket",
          "s3express:PutBucketPolicy",
          "s3express:GetBucketPolicy",
          "s3express:DeleteBucketPolicy",
          "s3express:PutEncryptionConfiguration",
          "s3express:GetEncryptionConfiguration",
          "s3express:PutLifecycleConfiguration",
          "s3express:GetLifecycleConfiguration");

  private final AccessPointAccess points;

  DirectoryBucketAccess(AccessPointAccess points) {
    this.points = points;
  }

  /** Refuses unless the caller has a session that grants {@code need}, or may create one. */
  Optional<Refusal> refusal(S3Call call, Bucket bucket, Need need) {
    return switch (call.caller()) {
      case Caller.Session session -> refusal(call, session.ticket(), bucket, need);
      case Caller.Iam iam -> sessionRefusal(call, bucket, need);
      case Caller.Anonymous anonymous -> Refusal.PLAIN;
    };
  }

  /** Decides whether the caller may create a session with the given mode for the bucket. */
  Optional<Refusal> sessionRefusal(S3Call call, Bucket bucket, SessionTicket.Mode mode) {
    var asked =
        switch (mode) {
          case READ_ONLY -> "ReadOnly";
          case READ_WRITE, DECIDED_AT_USE -> "ReadWrite";
        };
    return points.refusal(
        call,
        bucket,
        new Question("s3express:CreateSession", "", Subject.ofSession(asked), AclOutcome.NO_ACLS));
  }

  private boolean deniesSession(S3Call call, Bucket bucket, SessionTicket.Mode mode) {
    return sessionRefusal(call, bucket, mode).filter(Refusal::explicit).isPresent();
  }

  /**
   * Whether the caller may read or change any part of a directory bucket's configuration, and no
   * policy explicitly denies it sessions.
   */
  boolean mayControl(S3Call call, Bucket bucket) {
    boolean denied =
        deniesSession(call, bucket, SessionTicket.Mode.READ_WRITE)
            || deniesSession(call, bucket, SessionTicket.Mode.READ_ONLY);
    return !denied
        && CONTROL_ACTIONS.stream()
            .anyMatch(
                action ->
                    controlRefusal(call, bucket, action, Subject.of(BucketCreation.NONE))
                        .isEmpty());
  }

  /**
   * Refuses unless the caller belongs to the bucket's account and its own policies allow the
   * action.
   *
   * @param action for example {@code s3express:PutBucketPolicy}
   * @param given what the request sets
   */
  Optional<Refusal> controlRefusal(S3Call call, Bucket bucket, String action, Subject given) {
    if (call.request().via().isPresent()
        || !call.caller().principal().account().equals(bucket.account())) {
      return Refusal.PLAIN;
    }
    return points.ownRefusal(call, action, bucket, given);
  }

  /**
   * Restricts a session to its bucket, and a read-only session to read operations.
   *
   * @param name the action without its service prefix
   */
  static void requireOwnSession(S3Call call, String bucket, String name) {
    if (call.caller() instanceof Caller.Session session) {
      var ticket = session.ticket();
      boolean reads = name.startsWith("Get") || name.startsWith("Head") || name.startsWith("List");
      boolean inMode = reads || ticket.mode() != SessionTicket.Mode.READ_ONLY;
      Refusal.raise(Refusal.unless(ticket.bucket().equals(bucket) && inMode));
    }
  }

  private Optional<Refusal> sessionRefusal(S3Call call, Bucket bucket, Need need) {
    return need == Need.READ && sessionRefusal(call, bucket, SessionTicket.Mode.READ_ONLY).isEmpty()
        ? Optional.empty()
        : sessionRefusal(call, bucket, SessionTicket.Mode.READ_WRITE);
  }

  private Optional<Refusal> refusal(S3Call call, SessionTicket ticket, Bucket bucket, Need need) {
    if (!isFor(ticket, call, bucket)
        || (ticket.mode() == SessionTicket.Mode.READ_ONLY && need == Need.WRITE)) {
      return Refusal.PLAIN;
    }
    return ticket.mode() != SessionTicket.Mode.DECIDED_AT_USE && isForBucket(ticket, bucket)
        ? Optional.empty()
        : sessionRefusal(call, bucket, need);
  }

  /** Whether the session names the bucket, or the access point of the request to the bucket. */
  private static boolean isFor(SessionTicket ticket, S3Call call, Bucket bucket) {
    var request = call.request();
    return request.via().isEmpty()
        ? ticket.bucket().equals(bucket.name())
        : request.bucket().equals(Optional.of(bucket.name()))
            && request.via().get().name().equals(ticket.bucket());
  }

  /**
   * Whether the session was created for this bucket. A bucket created later with the same name may
   * belong to another account.
   */
  private static boolean isForBucket(SessionTicket ticket, Bucket bucket) {
    return !bucket.created().isAfter(ticket.expires().minus(SessionTickets.LIFETIME));
  }
}
