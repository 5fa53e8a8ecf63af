// A session of the AWS SDK for JavaScript 3 with both kinds of buckets.
import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { createReadStream, readdirSync, readFileSync } from "node:fs";
import { Readable } from "node:stream";
import * as s3 from "@aws-sdk/client-s3";
import { Upload } from "@aws-sdk/lib-storage";
import { createPresignedPost } from "@aws-sdk/s3-presigned-post";
import { getSignedUrl } from "@aws-sdk/s3-request-presigner";

assert(process.env.AWS_ENDPOINT_URL, "sessions run only against a node of check-clients");
const client = new s3.S3Client({ forcePathStyle: true });
const send = (command) => client.send(command);

async function step(name, run) {
  try {
    await run();
    console.log(`pass ${name}`);
  } catch (failed) {
    console.log(`FAIL ${name}: ${failed.name} ${String(failed.message).split("\n")[0]}`);
  }
}
const content = async (output) => Buffer.from(await output.Body.transformToByteArray());

const large = randomBytes(12_000_000);
const Key = "folder/a b+c&d=e%41 日本語";

for (const Bucket of ["javascript", "javascript--zone1-az1--x-s3"]) {
  const directory = Bucket.endsWith("--x-s3");
  const kind = directory ? " (directory bucket)" : "";
  await step(`CreateBucket${kind}`, () =>
    send(
      new s3.CreateBucketCommand({
        Bucket,
        CreateBucketConfiguration: directory
          ? { Location: { Type: "AvailabilityZone", Name: "zone1-az1" }, Bucket: { Type: "Directory", DataRedundancy: "SingleAvailabilityZone" } }
          : undefined,
      }),
    ));
  await step(`PutObject, GetObject${kind}`, async () => {
    const put = await send(new s3.PutObjectCommand({ Bucket, Key, Body: "text", Metadata: { color: "blue" }, ContentType: "text/x-test" }));
    assert(put.ETag);
    const got = await send(new s3.GetObjectCommand({ Bucket, Key }));
    assert.equal((await content(got)).toString(), "text");
    assert.equal(got.Metadata.color, "blue");
    assert.equal(got.ContentType, "text/x-test");
  });
  await step(`PutObject of a stream with each checksum${kind}`, async () => {
    for (const ChecksumAlgorithm of ["CRC32", "CRC32C", "CRC64NVME", "SHA1", "SHA256"]) {
      const Body = Readable.from([large.subarray(0, 100_000)]);
      await send(new s3.PutObjectCommand({ Bucket, Key: "stream", Body, ContentLength: 100_000, ChecksumAlgorithm }));
      const got = await send(new s3.GetObjectCommand({ Bucket, Key: "stream", ChecksumMode: "ENABLED" }));
      assert.equal(got[`Checksum${ChecksumAlgorithm}`]?.length > 0, true);
      assert.deepEqual(await content(got), large.subarray(0, 100_000));
    }
  });
  await step(`Upload in parts, GetObject by range${kind}`, async () => {
    await new Upload({ client, partSize: 5_242_880, params: { Bucket, Key: "large", Body: Readable.from([large]) } }).done();
    const got = await send(new s3.GetObjectCommand({ Bucket, Key: "large", Range: "bytes=5242000-5243999" }));
    assert.deepEqual(await content(got), large.subarray(5242000, 5244000));
  });
  await step(`HeadObject, waiters, NotFound${kind}`, async () => {
    assert.equal((await send(new s3.HeadObjectCommand({ Bucket, Key: "large" }))).ContentLength, large.length);
    await s3.waitUntilObjectExists({ client, maxWaitTime: 10 }, { Bucket, Key });
    await assert.rejects(send(new s3.HeadObjectCommand({ Bucket, Key: "none" })), { name: "NotFound" });
    await assert.rejects(send(new s3.GetObjectCommand({ Bucket, Key: "none" })), { name: "NoSuchKey" });
  });
  await step(`CopyObject${kind}`, async () => {
    await send(new s3.CopyObjectCommand({ Bucket, Key: "copy", CopySource: `${Bucket}/${encodeURIComponent(Key)}` }));
    assert.equal((await content(await send(new s3.GetObjectCommand({ Bucket, Key: "copy" })))).toString(), "text");
  });
  await step(`paginateListObjectsV2${kind}`, async () => {
    const keys = [];
    for await (const page of s3.paginateListObjectsV2({ client, pageSize: 2 }, { Bucket })) {
      keys.push(...(page.Contents ?? []).map((object) => object.Key));
    }
    assert.deepEqual(keys.sort(), ["copy", Key, "large", "stream"].sort());
  });
  await step(`presigned GET and PUT${kind}`, async () => {
    const put = await getSignedUrl(client, new s3.PutObjectCommand({ Bucket, Key: "presigned" }), { expiresIn: 600 });
    assert.equal((await fetch(put, { method: "PUT", body: "by url" })).status, 200);
    const get = await getSignedUrl(client, new s3.GetObjectCommand({ Bucket, Key: "presigned" }), { expiresIn: 600 });
    assert.equal(await (await fetch(get)).text(), "by url");
  });
  if (!directory) {
    await step("createPresignedPost", async () => {
      const form = await createPresignedPost(client, { Bucket, Key: "form/${filename}", Conditions: [["content-length-range", 1, 1000]] });
      const body = new FormData();
      Object.entries(form.fields).forEach(([name, value]) => body.append(name, value));
      body.append("file", new Blob(["by form"]), "name.txt");
      assert.equal((await fetch(form.url, { method: "POST", body })).status, 204);
      assert.equal((await content(await send(new s3.GetObjectCommand({ Bucket, Key: "form/name.txt" })))).toString(), "by form");
    });
    await step("SSE-KMS and SSE-C", async () => {
      const kms = await send(new s3.PutObjectCommand({ Bucket, Key: "kms", Body: "text", ServerSideEncryption: "aws:kms", BucketKeyEnabled: true }));
      assert.equal(kms.ServerSideEncryption, "aws:kms");
      assert.match(kms.SSEKMSKeyId, /^arn:aws:kms:/);
      const key = randomBytes(32);
      const customer = {
        SSECustomerAlgorithm: "AES256",
        SSECustomerKey: key.toString("base64"),
        SSECustomerKeyMD5: createHash("md5").update(key).digest("base64"),
      };
      await send(new s3.PutObjectCommand({ Bucket, Key: "sse-c", Body: "text", ...customer }));
      assert.equal((await content(await send(new s3.GetObjectCommand({ Bucket, Key: "sse-c", ...customer })))).toString(), "text");
      await assert.rejects(send(new s3.GetObjectCommand({ Bucket, Key: "sse-c" })));
    });
    await step("tags", async () => {
      const TagSet = [{ Key: "a", Value: "b c" }];
      await send(new s3.PutObjectTaggingCommand({ Bucket, Key, Tagging: { TagSet } }));
      assert.deepEqual((await send(new s3.GetObjectTaggingCommand({ Bucket, Key }))).TagSet, TagSet);
    });
    await step("versions", async () => {
      await send(new s3.PutBucketVersioningCommand({ Bucket, VersioningConfiguration: { Status: "Enabled" } }));
      const { VersionId } = await send(new s3.PutObjectCommand({ Bucket, Key, Body: "second" }));
      await send(new s3.DeleteObjectCommand({ Bucket, Key }));
      const listed = await send(new s3.ListObjectVersionsCommand({ Bucket, Prefix: Key }));
      assert.equal(listed.Versions.length, 2);
      assert.equal(listed.DeleteMarkers.length, 1);
      assert.equal((await content(await send(new s3.GetObjectCommand({ Bucket, Key, VersionId })))).toString(), "second");
    });
  }
  await step(`DeleteObjects, DeleteBucket${kind}`, async () => {
    const Objects = [];
    if (directory) {
      for await (const page of s3.paginateListObjectsV2({ client }, { Bucket })) Objects.push(...(page.Contents ?? []).map(({ Key }) => ({ Key })));
    } else {
      const { Versions = [], DeleteMarkers = [] } = await send(new s3.ListObjectVersionsCommand({ Bucket }));
      Objects.push(...[...Versions, ...DeleteMarkers].map(({ Key, VersionId }) => ({ Key, VersionId })));
    }
    const deleted = await send(new s3.DeleteObjectsCommand({ Bucket, Delete: { Objects } }));
    assert.equal(deleted.Errors, undefined);
    assert.equal(deleted.Deleted.length, Objects.length);
    await send(new s3.DeleteBucketCommand({ Bucket }));
  });
}

// The SDK sends each buffer of a stream as one HTTP chunk, however large it is.
const Bucket = "javascript-sizes";
const put = (Key, Body, ContentLength) => send(new s3.PutObjectCommand({ Bucket, Key, Body, ContentLength }));
const uploads = {
  "PutObject of a file": (Key, file) => put(Key, createReadStream(file)),
  "PutObject of a stream in one HTTP chunk": (Key, file, bytes) => put(Key, Readable.from([bytes]), bytes.length),
  "Upload of a stream of unknown length": (Key, file) =>
    new Upload({ client, params: { Bucket, Key, Body: Readable.from(createReadStream(file)) } }).done(),
};
await send(new s3.CreateBucketCommand({ Bucket }));
for (const size of readdirSync(process.env.SAMPLES)) {
  const file = `${process.env.SAMPLES}/${size}`;
  const bytes = readFileSync(file);
  await Promise.all(
    Object.entries(uploads).map(([name, upload]) =>
      step(`${name}, ${size} bytes`, async () => {
        const Key = `${name}/${size}`;
        await upload(Key, file, bytes);
        assert(bytes.equals(await content(await send(new s3.GetObjectCommand({ Bucket, Key })))), "other bytes");
      }),
    ),
  );
}
