package coffer.http.s3.routing;

import static coffer.http.s3.routing.Route.Recording.DATA;
import static coffer.http.s3.routing.Route.Recording.MANAGEMENT;
import static coffer.http.s3.routing.Route.Recording.NONE;
import static coffer.http.s3.routing.Route.Target.BUCKET;
import static coffer.http.s3.routing.Route.Target.OBJECT;
import static coffer.http.s3.routing.Route.Target.SERVICE;

import coffer.http.s3.form.PostObject;
import coffer.http.s3.operation.S3Operation;
import coffer.http.s3.operation.bucket.CreateBucket;
import coffer.http.s3.operation.bucket.CreateSession;
import coffer.http.s3.operation.bucket.DeleteBucket;
import coffer.http.s3.operation.bucket.EndSessions;
import coffer.http.s3.operation.bucket.HeadBucket;
import coffer.http.s3.operation.bucket.ListBuckets;
import coffer.http.s3.operation.bucket.ListDirectoryBuckets;
import coffer.http.s3.operation.bucket.ListSessions;
import coffer.http.s3.operation.listing.ListMultipartUploads;
import coffer.http.s3.operation.listing.ListObjectVersions;
import coffer.http.s3.operation.listing.ListObjects;
import coffer.http.s3.operation.listing.ListObjectsV2;
import coffer.http.s3.operation.lock.LockRead;
import coffer.http.s3.operation.lock.PutObjectLegalHold;
import coffer.http.s3.operation.lock.PutObjectRetention;
import coffer.http.s3.operation.object.CopyObject;
import coffer.http.s3.operation.object.DeleteObject;
import coffer.http.s3.operation.object.DeleteObjectTagging;
import coffer.http.s3.operation.object.DeleteObjects;
import coffer.http.s3.operation.object.GetObject;
import coffer.http.s3.operation.object.GetObjectAcl;
import coffer.http.s3.operation.object.GetObjectAttributes;
import coffer.http.s3.operation.object.GetObjectTagging;
import coffer.http.s3.operation.object.HeadObject;
import coffer.http.s3.operation.object.ImportDeleteMarker;
import coffer.http.s3.operation.object.ObjectRead;
import coffer.http.s3.operation.object.PutObject;
import coffer.http.s3.operation.object.PutObjectAcl;
import coffer.http.s3.operation.object.PutObjectTagging;
import coffer.http.s3.operation.object.ReencryptObject;
import coffer.http.s3.operation.object.RenameObject;
import coffer.http.s3.operation.object.UpdateObjectEncryption;
import coffer.http.s3.operation.object.UpdateReplica;
import coffer.http.s3.operation.upload.AbortMultipartUpload;
import coffer.http.s3.operation.upload.CompleteMultipartUpload;
import coffer.http.s3.operation.upload.CreateMultipartUpload;
import coffer.http.s3.operation.upload.ListParts;
import coffer.http.s3.operation.upload.UploadPart;
import coffer.http.s3.operation.upload.UploadPartCopy;
import coffer.http.s3.routing.Route.Kinds;
import coffer.http.s3.routing.Route.Target;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of S3 operations, with one {@link Route} each. The router, the audit log and the
 * documentation of the S3 API are based on it: a new operation needs one class and one row.
 */
public final class S3Operations {
  private final List<Route> routes = new ArrayList<>();
  private final S3Environment of;

  private S3Operations(S3Environment of) {
    this.of = of;
  }

  /** Returns all operations, including those that Coffer rejects as unsupported. */
  public static List<Route> of(S3Environment environment) {
    var table = new S3Operations(environment);
    table.buckets();
    ConfigurationOperations.add(table.routes, environment);
    table.objects();
    table.locks();
    table.uploads();
    table.imports();
    table.sessions();
    table.refused();
    return List.copyOf(table.routes);
  }

  /** The operation that only jobs can call, and that is therefore not in the table. */
  public static Route reencryption(S3Operation handler) {
    return new Route(
        ReencryptObject.NAME,
        "PUT",
        OBJECT,
        "",
        Route.Variant.PLAIN,
        Kinds.ALL,
        "UpdateObjectEncryption, PutObject",
        DATA,
        handler);
  }

  private void buckets() {
    var buckets = of.buckets();
    var access = of.access();
    var region = of.newBuckets().region();
    var service = new RouteSection(routes, SERVICE, Kinds.GENERAL_PURPOSE, MANAGEMENT);
    service.add("ListBuckets", "GET", "ListAllMyBuckets", new ListBuckets(buckets, access, region));
    var directoryBuckets = new RouteSection(routes, SERVICE, Kinds.DIRECTORY, MANAGEMENT);
    directoryBuckets.add(
        "ListDirectoryBuckets",
        "GET s3express",
        "ListAllMyDirectoryBuckets",
        new ListDirectoryBuckets(buckets, access));

    var recorded = new RouteSection(routes, BUCKET, Kinds.ALL, MANAGEMENT);
    recorded.add(
        "CreateBucket",
        "PUT",
        "CreateBucket",
        new CreateBucket(buckets, access, of.clock(), of.random(), of.newBuckets()));
    recorded.add(
        "DeleteBucket", "DELETE", "DeleteBucket", new DeleteBucket(buckets, access, of.points()));
    recorded.add(
        "ListMultipartUploads",
        "GET ?uploads",
        "ListBucketMultipartUploads",
        new ListMultipartUploads(access, of.uploads()));

    var sessions = new RouteSection(routes, BUCKET, Kinds.DIRECTORY, DATA);
    sessions.add(
        "CreateSession",
        "GET ?session",
        "CreateSession",
        new CreateSession(
            buckets, access, of.encryption(), of.tickets(), of.sessions(), of.strictSessions()));

    var bucket = new RouteSection(routes, BUCKET, Kinds.ALL, NONE);
    bucket.add("HeadBucket", "HEAD", "ListBucket", new HeadBucket(access, region));
    bucket.add(
        "ListObjectsV2", "GET list-type", "ListBucket", new ListObjectsV2(access, of.objects()));
    bucket.add(
        "DeleteObjects",
        "POST ?delete",
        "DeleteObject, DeleteObjectVersion",
        new DeleteObjects(access, of.objects()));
    var general = new RouteSection(routes, BUCKET, Kinds.GENERAL_PURPOSE, NONE);
    general.add("ListObjects", "GET", "ListBucket", new ListObjects(access, of.objects()));
    general.add(
        "ListObjectVersions",
        "GET ?versions",
        "ListBucketVersions",
        new ListObjectVersions(access, of.objects()));
  }

  private void objects() {
    var access = of.access();
    var encryption = of.encryption();
    var objects = of.objects();
    var read = new ObjectRead(access, encryption, objects, of.clock());
    var all = new RouteSection(routes, OBJECT, Kinds.ALL, NONE);
    var put = new PutObject(access, encryption, objects, of.clock());
    all.add("PutObject", "PUT", "PutObject", put);
    new RouteSection(routes, BUCKET, Kinds.ALL, NONE)
        .add(
            "PostObject",
            "POST",
            "PutObject",
            new PostObject(put, of.authentication(), of.verifier(), of.clock()));
    all.add(
        "CopyObject",
        "PUT x-amz-copy-source",
        "PutObject",
        new CopyObject(access, encryption, objects, of.authentication().admission(), of.clock()));
    all.add("GetObject", "GET", "GetObject, GetObjectVersion", new GetObject(read));
    all.add("HeadObject", "HEAD", "GetObject, GetObjectVersion", new HeadObject(read));
    all.add(
        "DeleteObject",
        "DELETE",
        "DeleteObject, DeleteObjectVersion",
        new DeleteObject(access, objects));
    all.add(
        "GetObjectAttributes",
        "GET ?attributes",
        "GetObject, GetObjectVersion, GetObjectAttributes, GetObjectVersionAttributes",
        new GetObjectAttributes(access, encryption, objects));

    var directory = new RouteSection(routes, OBJECT, Kinds.DIRECTORY, NONE);
    directory.add("RenameObject", "PUT ?renameObject", "", new RenameObject(access, objects));

    var general = new RouteSection(routes, OBJECT, Kinds.GENERAL_PURPOSE, NONE);
    general.add(
        "GetObjectAcl",
        "GET ?acl",
        "GetObjectAcl, GetObjectVersionAcl",
        new GetObjectAcl(access, objects));
    general.add(
        "PutObjectAcl",
        "PUT ?acl",
        "PutObjectAcl, PutObjectVersionAcl",
        new PutObjectAcl(access, objects));
    new RouteSection(routes, OBJECT, Kinds.GENERAL_PURPOSE, DATA)
        .add(
            "UpdateObjectEncryption",
            "PUT ?encryption",
            "UpdateObjectEncryption, PutObject",
            new UpdateObjectEncryption(access, encryption, objects));
    general.add(
        "GetObjectTagging",
        "GET ?tagging",
        "GetObjectTagging, GetObjectVersionTagging",
        new GetObjectTagging(access, objects));
    general.add(
        "PutObjectTagging",
        "PUT ?tagging",
        "PutObjectTagging, PutObjectVersionTagging",
        new PutObjectTagging(access, objects));
    general.add(
        "DeleteObjectTagging",
        "DELETE ?tagging",
        "DeleteObjectTagging, DeleteObjectVersionTagging",
        new DeleteObjectTagging(access, objects));
  }

  /** Coffer's own operations, by which versions keep the id, time and ETag of another store. */
  private void imports() {
    var access = of.access();
    new RouteSection(routes, BUCKET, Kinds.GENERAL_PURPOSE, NONE)
        .add(
            "ListImportedVersions",
            "GET ?import",
            "ListBucketVersions, ImportObject",
            new ListObjectVersions(access, of.objects(), of.replications().node()));
    var recorded = new RouteSection(routes, OBJECT, Kinds.GENERAL_PURPOSE, DATA);
    recorded.add(
        "ImportObject",
        "PUT ?import",
        "PutObject, ImportObject",
        new PutObject(access, of.encryption(), of.objects(), of.clock()));
    recorded.add(
        "ImportMultipartUpload",
        "POST ?import",
        "PutObject, ImportObject",
        new CreateMultipartUpload(access, of.encryption(), of.uploads(), of.clock()));
    recorded.add(
        "ImportDeleteMarker",
        "DELETE ?import",
        "DeleteObject, ImportObject",
        new ImportDeleteMarker(access, of.objects(), of.clock()));
    recorded.add(
        "UpdateReplica",
        "PUT ?replica",
        "ReplicateObject, ReplicateTags",
        new UpdateReplica(access, of.objects(), of.clock()));
  }

  /** Coffer's own operations on the sessions of directory buckets. */
  private void sessions() {
    var end = new EndSessions(of.access(), of.identities(), of.sessions());
    var bucket = new RouteSection(routes, BUCKET, Kinds.DIRECTORY, MANAGEMENT);
    bucket.add(
        "ListSessions",
        "GET ?sessions",
        "ListSessions",
        new ListSessions(of.access(), of.sessions()));
    bucket.add("EndSessions", "DELETE ?sessions", "EndSessions", end);
    new RouteSection(routes, SERVICE, Kinds.DIRECTORY, MANAGEMENT)
        .add("EndPrincipalSessions", "DELETE ?sessions", "EndPrincipalSessions", end);
  }

  private void locks() {
    var access = of.access();
    var objects = of.objects();
    var read = new RouteSection(routes, OBJECT, Kinds.GENERAL_PURPOSE, NONE);
    read.add(
        "GetObjectRetention",
        "GET ?retention",
        "GetObjectRetention",
        LockRead.ofRetention(access, objects));
    read.add(
        "GetObjectLegalHold",
        "GET ?legal-hold",
        "GetObjectLegalHold",
        LockRead.ofLegalHold(access, objects));
    var changed = new RouteSection(routes, OBJECT, Kinds.GENERAL_PURPOSE, DATA);
    changed.add(
        "PutObjectRetention",
        "PUT ?retention",
        "PutObjectRetention",
        new PutObjectRetention(access, objects, of.clock()));
    changed.add(
        "PutObjectLegalHold",
        "PUT ?legal-hold",
        "PutObjectLegalHold",
        new PutObjectLegalHold(access, objects));
  }

  private void uploads() {
    var access = of.access();
    var encryption = of.encryption();
    var uploads = of.uploads();
    var all = new RouteSection(routes, OBJECT, Kinds.ALL, NONE);
    all.add(
        "CreateMultipartUpload",
        "POST ?uploads",
        "PutObject",
        new CreateMultipartUpload(access, encryption, uploads, of.clock()));
    all.add(
        "UploadPart", "PUT ?uploadId", "PutObject", new UploadPart(access, encryption, uploads));
    all.add(
        "UploadPartCopy",
        "PUT ?uploadId x-amz-copy-source",
        "PutObject",
        new UploadPartCopy(
            access,
            encryption,
            of.objects(),
            uploads,
            of.authentication().admission(),
            of.clock()));
    all.add(
        "CompleteMultipartUpload",
        "POST ?uploadId",
        "PutObject",
        new CompleteMultipartUpload(access, encryption, uploads));
    all.add(
        "AbortMultipartUpload",
        "DELETE ?uploadId",
        "AbortMultipartUpload",
        new AbortMultipartUpload(access, uploads));
    all.add(
        "ListParts", "GET ?uploadId", "ListMultipartUploadParts", new ListParts(access, uploads));
  }

  private void refused() {
    addUnsupported(BUCKET, "CreateBucketMetadataConfiguration", "POST ?metadataConfiguration");
    addUnsupported(BUCKET, "GetBucketMetadataConfiguration", "GET ?metadataConfiguration");
    addUnsupported(BUCKET, "DeleteBucketMetadataConfiguration", "DELETE ?metadataConfiguration");
    addUnsupported(BUCKET, "CreateBucketMetadataTableConfiguration", "POST ?metadataTable");
    addUnsupported(BUCKET, "GetBucketMetadataTableConfiguration", "GET ?metadataTable");
    addUnsupported(BUCKET, "DeleteBucketMetadataTableConfiguration", "DELETE ?metadataTable");
    addUnsupported(
        BUCKET, "UpdateBucketMetadataInventoryTableConfiguration", "PUT ?metadataInventoryTable");
    addUnsupported(
        BUCKET, "UpdateBucketMetadataJournalTableConfiguration", "PUT ?metadataJournalTable");
    addUnsupported(OBJECT, "GetObjectTorrent", "GET ?torrent");
    addUnsupported(OBJECT, "RestoreObject", "POST ?restore");
    addUnsupported(OBJECT, "SelectObjectContent", "POST ?select");
  }

  private void addUnsupported(Target target, String operation, String request) {
    RouteSection.addUnsupported(routes, target, operation, request);
  }
}
