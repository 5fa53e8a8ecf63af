variable "text" { default = "one" }
data "aws_caller_identity" "me" {}
data "aws_canonical_user_id" "me" {}
resource "aws_kms_key" "key" { deletion_window_in_days = 7 }
resource "aws_s3_bucket" "main" {
  bucket        = "tf-main"
  force_destroy = true
  tags          = { stage = var.text }
}
resource "aws_s3_bucket" "plain" {
  bucket_prefix = "tf-plain-"
  force_destroy = true
}
resource "aws_s3_bucket" "logs" {
  bucket        = "tf-logs"
  force_destroy = true
}
resource "aws_s3_bucket" "locked" {
  bucket              = "tf-locked"
  object_lock_enabled = true
  force_destroy       = true
}
resource "aws_s3_bucket_versioning" "main" {
  bucket = aws_s3_bucket.main.id
  versioning_configuration { status = var.text == "one" ? "Enabled" : "Suspended" }
}
resource "aws_s3_bucket_server_side_encryption_configuration" "main" {
  bucket = aws_s3_bucket.main.id
  rule {
    apply_server_side_encryption_by_default {
      kms_master_key_id = aws_kms_key.key.arn
      sse_algorithm     = "aws:kms"
    }
    bucket_key_enabled = true
  }
}
resource "aws_s3_bucket_public_access_block" "main" {
  bucket                  = aws_s3_bucket.main.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}
# Policies are bound to their principals, and have to be read back as they were written.
resource "aws_iam_user" "reader" { name = "tf-reader" }
data "aws_iam_policy_document" "tls" {
  statement {
    actions   = ["s3:GetObject"]
    resources = ["${aws_s3_bucket.main.arn}/*"]
    principals {
      type        = "AWS"
      identifiers = [aws_iam_user.reader.arn]
    }
  }
  statement {
    sid       = "Tls${var.text}"
    effect    = "Deny"
    actions   = ["s3:*"]
    resources = [aws_s3_bucket.main.arn, "${aws_s3_bucket.main.arn}/*"]
    principals {
      type        = "*"
      identifiers = ["*"]
    }
    condition {
      test     = "NumericLessThan"
      variable = "s3:TlsVersion"
      values   = ["1.2"]
    }
  }
}
resource "aws_s3_bucket_policy" "main" {
  bucket     = aws_s3_bucket.main.id
  policy     = data.aws_iam_policy_document.tls.json
  depends_on = [aws_s3_bucket_public_access_block.main]
}
resource "aws_s3_bucket_lifecycle_configuration" "main" {
  bucket = aws_s3_bucket.main.id
  rule {
    id     = "old"
    status = "Enabled"
    filter { prefix = "logs/" }
    expiration { days = var.text == "one" ? 30 : 60 }
    noncurrent_version_expiration {
      noncurrent_days           = 10
      newer_noncurrent_versions = 2
    }
    abort_incomplete_multipart_upload { days_after_initiation = 7 }
  }
  rule {
    id     = "both"
    status = "Disabled"
    filter {
      and {
        prefix                   = "x/"
        object_size_greater_than = 500
        tags                     = { a = "b", c = "d" }
      }
    }
    expiration { days = 3 }
  }
  rule {
    id     = "tag"
    status = "Enabled"
    filter {
      tag {
        key   = "a"
        value = "b"
      }
    }
    expiration { days = 3 }
  }
  rule {
    id     = "all"
    status = "Enabled"
    filter {}
    expiration { expired_object_delete_marker = true }
  }
  depends_on = [aws_s3_bucket_versioning.main]
  # the provider reads it again for a minute
  timeouts {
    create = "10m"
    update = "10m"
  }
}
resource "aws_s3_bucket_cors_configuration" "main" {
  bucket = aws_s3_bucket.main.id
  cors_rule {
    id              = "site"
    allowed_headers = ["*"]
    allowed_methods = ["PUT", "POST"]
    allowed_origins = ["https://example.org"]
    expose_headers  = ["ETag"]
    max_age_seconds = 3000
  }
  cors_rule {
    allowed_methods = ["GET"]
    allowed_origins = ["*"]
  }
}
resource "aws_s3_bucket_website_configuration" "main" {
  bucket = aws_s3_bucket.main.id
  index_document { suffix = "index.html" }
  error_document { key = "${var.text}.html" }
  routing_rule {
    condition { key_prefix_equals = "docs/" }
    redirect { replace_key_prefix_with = "documents/" }
  }
}
resource "aws_s3_bucket_website_configuration" "redirect" {
  bucket = aws_s3_bucket.plain.id
  redirect_all_requests_to {
    host_name = "example.org"
    protocol  = "https"
  }
}
resource "aws_s3_bucket_ownership_controls" "plain" {
  bucket = aws_s3_bucket.plain.id
  rule { object_ownership = "BucketOwnerPreferred" }
}
resource "aws_s3_bucket_acl" "plain" {
  bucket     = aws_s3_bucket.plain.id
  acl        = "private"
  depends_on = [aws_s3_bucket_ownership_controls.plain]
}
resource "aws_s3_bucket_ownership_controls" "logs" {
  bucket = aws_s3_bucket.logs.id
  rule { object_ownership = "ObjectWriter" }
}
resource "aws_s3_bucket_acl" "logs" {
  bucket = aws_s3_bucket.logs.id
  access_control_policy {
    grant {
      grantee {
        id   = data.aws_canonical_user_id.me.id
        type = "CanonicalUser"
      }
      permission = "FULL_CONTROL"
    }
    grant {
      grantee {
        type = "Group"
        uri  = "http://acs.amazonaws.com/groups/s3/LogDelivery"
      }
      permission = "WRITE"
    }
    grant {
      grantee {
        type = "Group"
        uri  = "http://acs.amazonaws.com/groups/s3/LogDelivery"
      }
      permission = "READ_ACP"
    }
    owner { id = data.aws_canonical_user_id.me.id }
  }
  depends_on = [aws_s3_bucket_ownership_controls.logs]
}
resource "aws_s3_bucket_logging" "main" {
  bucket        = aws_s3_bucket.main.id
  target_bucket = aws_s3_bucket.logs.id
  target_prefix = "${var.text}/"
  target_object_key_format {
    partitioned_prefix { partition_date_source = "EventTime" }
  }
  depends_on = [aws_s3_bucket_acl.logs]
}
resource "aws_s3_bucket_logging" "plain" {
  bucket        = aws_s3_bucket.plain.id
  target_bucket = aws_s3_bucket.logs.id
  target_prefix = "plain/"
  depends_on    = [aws_s3_bucket_acl.logs]
}
resource "aws_s3_bucket_object_lock_configuration" "locked" {
  bucket = aws_s3_bucket.locked.id
  rule {
    default_retention {
      mode = "GOVERNANCE"
      days = var.text == "one" ? 1 : 2
    }
  }
}
resource "aws_s3_bucket_request_payment_configuration" "plain" {
  bucket = aws_s3_bucket.plain.id
  payer  = "BucketOwner"
}
resource "aws_s3_bucket_inventory" "main" {
  bucket                   = aws_s3_bucket.main.id
  name                     = "daily"
  included_object_versions = "All"
  optional_fields          = ["Size", "ETag"]
  schedule { frequency = "Daily" }
  destination {
    bucket {
      format     = "CSV"
      bucket_arn = aws_s3_bucket.logs.arn
      prefix     = "inventory"
    }
  }
}
resource "aws_s3_object" "text" {
  bucket       = aws_s3_bucket.main.id
  key          = "folder/text one+two.txt"
  content      = "text ${var.text}"
  content_type = "text/plain"
  tags         = { stage = var.text, "a b" = "c+d" }
  metadata     = { reader = var.text }
  depends_on   = [aws_s3_bucket_versioning.main]
}
resource "aws_s3_object" "key" {
  bucket             = aws_s3_bucket.plain.id
  key                = "encrypted"
  content            = "text ${var.text}"
  kms_key_id         = aws_kms_key.key.arn
  checksum_algorithm = "SHA256"
}
resource "aws_s3_object" "source" {
  bucket = aws_s3_bucket.plain.id
  key    = "source"
  source = "buckets.tf"
  etag   = filemd5("buckets.tf")
}
resource "aws_s3_object" "locked" {
  bucket                        = aws_s3_bucket.locked.id
  key                           = "locked"
  content                       = "text"
  object_lock_mode              = "GOVERNANCE"
  object_lock_retain_until_date = "2099-01-20T00:00:00Z"
  object_lock_legal_hold_status = var.text == "one" ? "ON" : "OFF"
  force_destroy                 = true
}
resource "aws_s3_object_copy" "copy" {
  bucket = aws_s3_bucket.plain.id
  key    = "copy"
  source = "${aws_s3_object.source.bucket}/${aws_s3_object.source.key}"
}
resource "aws_s3_directory_bucket" "express" {
  bucket        = "tf-express--zone1-az1--x-s3"
  force_destroy = true
  location { name = "zone1-az1" }
}
data "aws_s3_bucket" "main" { bucket = aws_s3_bucket.main.id }
data "aws_s3_bucket_policy" "main" { bucket = aws_s3_bucket_policy.main.bucket }
data "aws_s3_object" "text" {
  bucket = aws_s3_object.text.bucket
  key    = aws_s3_object.text.key
}
data "aws_s3_objects" "plain" {
  bucket     = aws_s3_bucket.plain.id
  depends_on = [aws_s3_object.key]
}
output "text" { value = data.aws_s3_object.text.body }
locals {
  imports = {
    for name in [
      "bucket", "bucket_versioning", "bucket_server_side_encryption_configuration", "bucket_public_access_block", "bucket_policy",
      "bucket_lifecycle_configuration", "bucket_cors_configuration", "bucket_website_configuration", "bucket_logging",
    ] : "aws_s3_${name}.main" => aws_s3_bucket.main.id
  }
}
