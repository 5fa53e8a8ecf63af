"""Spark with tables and files in Hadoop's S3A and in Iceberg's S3FileIO."""

import glob
import os

from pyspark.sql import SparkSession
from pyspark.sql.functions import col, sum as total
from samples import pieces, round_trips

endpoint, client = os.environ["AWS_ENDPOINT_URL"], os.environ["CLIENT"]
settings = {
    "spark.jars": ",".join(glob.glob(client + "/jars/*.jar")),
    "spark.ui.enabled": "false",
    "spark.ui.showConsoleProgress": "false",
    "spark.sql.shuffle.partitions": "4",
    "spark.hadoop.fs.s3a.endpoint": endpoint,
    "spark.hadoop.fs.s3a.endpoint.region": "us-east-1",
    "spark.hadoop.fs.s3a.path.style.access": "true",
    "spark.hadoop.fs.s3a.multipart.size": "5M",
    "spark.sql.extensions": "org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions",
    "spark.sql.catalog.ice": "org.apache.iceberg.spark.SparkCatalog",
    "spark.sql.catalog.ice.type": "jdbc",
    "spark.sql.catalog.ice.uri": "jdbc:sqlite:catalog.db",
    "spark.sql.catalog.ice.jdbc.schema-version": "V1",
    "spark.sql.catalog.ice.warehouse": "s3://spark-iceberg/warehouse",
    "spark.sql.catalog.ice.io-impl": "org.apache.iceberg.aws.s3.S3FileIO",
    "spark.sql.catalog.ice.s3.endpoint": endpoint,
    "spark.sql.catalog.ice.s3.path-style-access": "true",
    "spark.sql.catalog.ice.s3.sse.type": "kms",
    "spark.sql.catalog.ice.s3.sse.key": "alias/aws/s3",
    "spark.sql.catalog.ice.client.region": "us-east-1",
    "spark.sql.catalog.ice.http-client.type": "urlconnection",
}
builder = SparkSession.builder.master("local[2]").appName("session")
for name, value in settings.items():
    builder = builder.config(name, value)
spark = builder.getOrCreate()
spark.sparkContext.setLogLevel("WARN")
hadoop = spark._jvm.org.apache.hadoop.fs


def step(name, run):
    try:
        run()
        print("pass " + name, flush=True)
    except Exception as failed:
        print("FAIL " + name + ": " + str(failed).replace("\n", " ")[:1000], flush=True)


def same(expected, seen):
    assert expected == seen, f"saw {seen}, not {expected}"


def create(bucket):
    region = spark._jvm.software.amazon.awssdk.regions.Region.of("us-east-1")
    s3 = (
        spark._jvm.software.amazon.awssdk.services.s3.S3Client.builder()
        .region(region).endpointOverride(spark._jvm.java.net.URI.create(endpoint)).forcePathStyle(True).build()
    )
    request = spark._jvm.software.amazon.awssdk.services.s3.model.CreateBucketRequest.builder().bucket(bucket).build()
    s3.createBucket(request)


def files():
    root = hadoop.Path("s3a://spark-files/")
    system = root.getFileSystem(spark._jsc.hadoopConfiguration())
    folder = hadoop.Path("s3a://spark-files/a folder/ñ=1")
    system.mkdirs(folder)
    out = system.create(hadoop.Path(folder, "large"))
    for number in range(12):
        out.write(bytearray([number]) * 1_000_000)
    out.close()
    same(12_000_000, system.getFileStatus(hadoop.Path(folder, "large")).getLen())
    system.rename(folder, hadoop.Path("s3a://spark-files/renamed"))
    same(1, len(system.listStatus(hadoop.Path("s3a://spark-files/renamed"))))
    system.delete(hadoop.Path("s3a://spark-files/renamed"), True)
    same(False, system.exists(hadoop.Path("s3a://spark-files/renamed")))


def located(key):
    path = hadoop.Path("s3a://spark-files/" + key)
    return path.getFileSystem(spark._jsc.hadoopConfiguration()), path


def copy_file(key, file):
    system, path = located(key)
    system.copyFromLocalFile(hadoop.Path(file.as_uri()), path)


def write_stream(key, file):
    system, path = located(key)
    out = system.create(path)
    for piece in pieces(file):
        out.write(piece)
    out.close()


def download(key):
    system, path = located(key)
    source = system.open(path)
    yield source.readAllBytes()
    source.close()


def table(url, kind, **options):
    rows = spark.range(200_000).withColumn("part", col("id") % 5).withColumn("text", col("id").cast("string"))
    for _ in range(2):
        rows.write.mode("overwrite").partitionBy("part").options(**options).format(kind).save(url)
    back = spark.read.format(kind).options(**options).load(url)
    same(40_000, back.where("part = 3").count())
    same(19999900000, int(back.select(total(col("id").cast("long"))).first()[0]))


def iceberg():
    spark.sql("CREATE NAMESPACE IF NOT EXISTS ice.db")
    spark.sql("CREATE TABLE ice.db.events (id BIGINT, day INT, text STRING) USING iceberg PARTITIONED BY (day)")
    spark.range(100_000).selectExpr("id", "cast(id % 7 as int) day", "cast(id as string) text").writeTo("ice.db.events").append()
    same(100_000, spark.table("ice.db.events").count())


def changes():
    first = spark.sql("SELECT snapshot_id FROM ice.db.events.snapshots").first()[0]
    spark.sql("UPDATE ice.db.events SET text = 'new' WHERE day = 3 AND id < 1000")
    spark.sql("DELETE FROM ice.db.events WHERE day = 5")
    same(143, spark.sql("SELECT * FROM ice.db.events WHERE text = 'new'").count())
    same(100_000, spark.sql(f"SELECT * FROM ice.db.events VERSION AS OF {first}").count())


def upkeep():
    spark.sql("CALL ice.system.rewrite_data_files('db.events')")
    spark.sql("CALL ice.system.expire_snapshots(table => 'db.events', older_than => TIMESTAMP '2100-01-01 00:00:00', retain_last => 1)")
    spark.sql("DROP TABLE ice.db.events PURGE")


for bucket in ("spark-files", "spark-iceberg"):
    step("a bucket", lambda: create(bucket))
step("S3FileIO: create and append", iceberg)
step("S3FileIO: update, delete, time travel", changes)
step("S3FileIO: rewrite, expire, drop", upkeep)
step("S3A: create, rename, list and delete files", files)
step("S3A: Parquet", lambda: table("s3a://spark-files/parquet", "parquet"))
step("S3A: CSV", lambda: table("s3a://spark-files/csv", "csv", header="true"))
step("S3A: JSON", lambda: table("s3a://spark-files/json", "json"))
round_trips({"S3A: copy of a file": copy_file, "S3A: write to a stream": write_stream}, download, at_once=4)
spark.stop()
