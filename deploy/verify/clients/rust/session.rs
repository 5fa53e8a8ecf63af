//! A session of the AWS SDK for Rust with both kinds of buckets.

use aws_sdk_s3::presigning::PresigningConfig;
use aws_sdk_s3::primitives::ByteStream;
use aws_sdk_s3::types::*;
use aws_sdk_s3::Client;
use std::path::Path;
use std::time::Duration;

type Failure = Box<dyn std::error::Error>;
const KEY: &str = "folder/a b+c&d=e%41 日本語";

async fn step(name: String, run: impl Future<Output = Result<(), Failure>>) {
    match run.await {
        Ok(()) => println!("pass {name}"),
        Err(failed) => println!("FAIL {name}: {}", format!("{failed:?}").replace('\n', " ")),
    }
}

fn check(holds: bool, what: &str) -> Result<(), Failure> {
    if holds { Ok(()) } else { Err(what.into()) }
}

async fn content(client: &Client, bucket: &str, key: &str) -> Result<Vec<u8>, Failure> {
    let got = client.get_object().bucket(bucket).key(key).send().await?;
    Ok(got.body.collect().await?.to_vec())
}

async fn create(client: &Client, bucket: &str, directory: bool) -> Result<(), Failure> {
    let mut request = client.create_bucket().bucket(bucket);
    if directory {
        request = request.create_bucket_configuration(
            CreateBucketConfiguration::builder()
                .location(LocationInfo::builder().r#type(LocationType::AvailabilityZone).name("zone1-az1").build())
                .bucket(BucketInfo::builder().r#type(BucketType::Directory).data_redundancy(DataRedundancy::SingleAvailabilityZone).build())
                .build(),
        );
    }
    request.send().await?;
    Ok(())
}

async fn objects(client: &Client, bucket: &str) -> Result<(), Failure> {
    client.put_object().bucket(bucket).key(KEY).metadata("color", "blue").body(ByteStream::from_static(b"text")).send().await?;
    let head = client.head_object().bucket(bucket).key(KEY).send().await?;
    check(head.metadata().and_then(|all| all.get("color")).is_some_and(|color| color == "blue"), "metadata")?;
    check(content(client, bucket, KEY).await? == b"text", "other content")
}

async fn parts(client: &Client, bucket: &str) -> Result<(), Failure> {
    let upload = client.create_multipart_upload().bucket(bucket).key("parts").checksum_algorithm(ChecksumAlgorithm::Crc32C).send().await?;
    let id = upload.upload_id().unwrap_or_default();
    let mut done = CompletedMultipartUpload::builder();
    for number in 1..=3 {
        let part = client.upload_part().bucket(bucket).key("parts").upload_id(id).part_number(number)
            .checksum_algorithm(ChecksumAlgorithm::Crc32C).body(vec![number as u8; 5 << 20].into()).send().await?;
        done = done.parts(CompletedPart::builder().part_number(number).set_e_tag(part.e_tag).set_checksum_crc32_c(part.checksum_crc32_c).build());
    }
    client.complete_multipart_upload().bucket(bucket).key("parts").upload_id(id).multipart_upload(done.build()).send().await?;
    let back = content(client, bucket, "parts").await?;
    check(back.len() == 15 << 20 && back[(5 << 20) - 1] == 1 && back[5 << 20] == 2, "other content")
}

async fn presigned(client: &Client, bucket: &str) -> Result<(), Failure> {
    let hour = PresigningConfig::expires_in(Duration::from_secs(3600))?;
    let http = reqwest::Client::new();
    let put = client.put_object().bucket(bucket).key("presigned").presigned(hour.clone()).await?;
    check(http.put(put.uri()).body("by url").send().await?.status() == 200, "PUT")?;
    let get = client.get_object().bucket(bucket).key("presigned").presigned(hour).await?;
    check(http.get(get.uri()).send().await?.text().await? == "by url", "GET")
}

async fn remove(client: &Client, bucket: &str) -> Result<(), Failure> {
    let mut pages = client.list_objects_v2().bucket(bucket).max_keys(2).into_paginator().send();
    let mut listed = Vec::new();
    while let Some(page) = pages.next().await {
        for object in page?.contents() {
            listed.push(ObjectIdentifier::builder().key(object.key().unwrap_or_default()).build()?);
        }
    }
    check(listed.len() >= 3, "too few objects listed")?;
    let deleted = client.delete_objects().bucket(bucket).delete(Delete::builder().set_objects(Some(listed)).build()?).send().await?;
    check(deleted.errors().is_empty(), "errors")?;
    client.delete_bucket().bucket(bucket).send().await?;
    Ok(())
}

async fn encryption(client: &Client, bucket: &str) -> Result<(), Failure> {
    let put = client.put_object().bucket(bucket).key("kms").server_side_encryption(ServerSideEncryption::AwsKms).body(ByteStream::from_static(b"text")).send().await?;
    check(put.server_side_encryption() == Some(&ServerSideEncryption::AwsKms), "encryption")?;
    let tags = Tagging::builder().tag_set(Tag::builder().key("a").value("b c").build()?).build()?;
    client.put_object_tagging().bucket(bucket).key("kms").tagging(tags).send().await?;
    check(client.get_object_tagging().bucket(bucket).key("kms").send().await?.tag_set()[0].value() == "b c", "tags")
}

async fn absent(client: &Client, bucket: &str) -> Result<(), Failure> {
    let refused = client.get_object().bucket(bucket).key("none").send().await.err().ok_or("found")?;
    check(refused.into_service_error().is_no_such_key(), "not NoSuchKey")
}

/// The SDK streams a file, and sends a buffer whole. It takes no stream of unknown length.
async fn round_trip(client: &Client, bucket: &str, key: &str, file: &Path, streamed: bool) -> Result<(), Failure> {
    let expected = std::fs::read(file)?;
    let body = if streamed { ByteStream::from_path(file).await? } else { ByteStream::from(expected.clone()) };
    client.put_object().bucket(bucket).key(key).body(body).send().await?;
    check(content(client, bucket, key).await? == expected, "other content")
}

async fn sizes(client: &Client, bucket: &str) -> Result<(), Failure> {
    create(client, bucket, false).await?;
    for sample in std::fs::read_dir(std::env::var("SAMPLES")?)? {
        let file = sample?.path();
        for (source, streamed) in [("file", true), ("buffer", false)] {
            let name = format!("put_object of a {source}, {} bytes", file.metadata()?.len());
            step(name.clone(), round_trip(client, bucket, &name, &file, streamed)).await;
        }
    }
    Ok(())
}

#[tokio::main]
async fn main() -> Result<(), Failure> {
    assert!(std::env::var("AWS_ENDPOINT_URL").is_ok(), "sessions run only against a node of check-clients");
    let settings = aws_config::load_defaults(aws_config::BehaviorVersion::latest()).await;
    let client = Client::from_conf(aws_sdk_s3::config::Builder::from(&settings).force_path_style(true).build());
    for (bucket, kind) in [("rust", ""), ("rust--zone1-az1--x-s3", " (directory bucket)")] {
        step(format!("create_bucket{kind}"), create(&client, bucket, !kind.is_empty())).await;
        step(format!("put_object, head_object, get_object{kind}"), objects(&client, bucket)).await;
        step(format!("multipart upload with CRC32C{kind}"), parts(&client, bucket)).await;
        step(format!("presigned PUT and GET{kind}"), presigned(&client, bucket)).await;
        step(format!("NoSuchKey{kind}"), absent(&client, bucket)).await;
        if kind.is_empty() {
            step("SSE-KMS, tags".into(), encryption(&client, bucket)).await;
        }
        step(format!("paginator, delete_objects, delete_bucket{kind}"), remove(&client, bucket)).await;
    }
    sizes(&client, "rust-sizes").await
}
