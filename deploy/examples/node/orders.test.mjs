// Starts a lab and uses its control API. The command `coffer` must be on the PATH.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { after, beforeEach, test } from "node:test";
import { S3 } from "@aws-sdk/client-s3";

// The lab ends with its standard input, so it also ends if this process is killed.
const child = spawn("coffer", ["lab", "up", "--attached", "--strict", "--zone-ids", "use1-az4"], {
  stdio: ["pipe", "pipe", "inherit"],
});
const lab = await new Promise((resolve, reject) => {
  createInterface(child.stdout).once("line", (line) => resolve(JSON.parse(line)));
  child.once("error", reject).once("exit", () => reject(new Error("the lab did not start")));
});
after(() => child.stdin.end());

async function control(page, body) {
  const answer = await fetch(`${lab.endpoint}/-/lab/${page}`, { method: "POST", body });
  assert.ok(answer.ok, await answer.text());
}

const Bucket = "lab--use1-az4--x-s3";
let s3;
beforeEach(async () => {
  await control("reset");
  // A reset ends the sessions that a client has cached.
  const { endpoint, region, accessKeyId, secretAccessKey } = lab;
  s3 = new S3({ endpoint, region, credentials: { accessKeyId, secretAccessKey } });
});

test("an order survives throttling", async () => {
  await control("faults", "slow-down next 2 of PutObject");
  const stored = await s3.putObject({ Bucket, Key: "book", Body: "ordered" });
  assert.equal(stored.$metadata.attempts, 3);
});

test("receipts expire after a month", async () => {
  const Rules = [{ Status: "Enabled", Filter: { Prefix: "" }, Expiration: { Days: 30 } }];
  await s3.createBucket({ Bucket: "receipts" });
  await s3.putBucketLifecycleConfiguration({ Bucket: "receipts", LifecycleConfiguration: { Rules } });
  await s3.putObject({ Bucket: "receipts", Key: "book", Body: "paid" });
  await control("clock?advance=32d");
  assert.equal((await s3.listObjectsV2({ Bucket: "receipts" })).KeyCount, 0);
});
