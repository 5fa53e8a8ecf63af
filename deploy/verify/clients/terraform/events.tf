variable "text" { default = "one" }
data "aws_caller_identity" "me" {}
resource "aws_s3_bucket" "source" {
  bucket        = "tf-source"
  force_destroy = true
}
resource "aws_s3_bucket_versioning" "source" {
  bucket = aws_s3_bucket.source.id
  versioning_configuration { status = "Enabled" }
}
resource "aws_sqs_queue" "plain" { name_prefix = "tf-plain-" }
resource "aws_sqs_queue" "uploads" {
  name                       = "tf-uploads"
  visibility_timeout_seconds = var.text == "one" ? 60 : 120
  message_retention_seconds  = 86400
  receive_wait_time_seconds  = 10
  tags                       = { stage = var.text, (var.text) = "yes" }
}
data "aws_iam_policy_document" "uploads" {
  statement {
    sid       = var.text
    actions   = ["sqs:SendMessage"]
    resources = [aws_sqs_queue.uploads.arn]
    principals {
      type        = "Service"
      identifiers = ["s3.amazonaws.com"]
    }
    condition {
      test     = "ArnEquals"
      variable = "aws:SourceArn"
      values   = [aws_s3_bucket.source.arn]
    }
    condition {
      test     = "StringEquals"
      variable = "aws:SourceAccount"
      values   = [data.aws_caller_identity.me.account_id]
    }
  }
}
resource "aws_sqs_queue_policy" "uploads" {
  queue_url = aws_sqs_queue.uploads.id
  policy    = data.aws_iam_policy_document.uploads.json
}
# A queue cannot refer to its own ARN, so a policy within it has wildcards.
resource "aws_sqs_queue" "deletions" {
  name = "tf-deletions"
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = "*"
      Action    = "sqs:SendMessage"
      Resource  = "arn:aws:sqs:*:*:tf-deletions"
      Condition = { ArnEquals = { "aws:SourceArn" = aws_s3_bucket.source.arn } }
    }]
  })
}
resource "aws_s3_bucket_notification" "source" {
  bucket = aws_s3_bucket.source.id
  queue {
    queue_arn     = aws_sqs_queue.uploads.arn
    events        = ["s3:ObjectCreated:Put", "s3:ObjectCreated:Copy"]
    filter_prefix = "in/${var.text}+day%3D/"
    filter_suffix = ".jpg"
  }
  queue {
    id        = "deletions"
    queue_arn = aws_sqs_queue.deletions.arn
    events    = ["s3:ObjectRemoved:*"]
  }
  queue {
    queue_arn = "arn:aws-coffer:webhook:::terraform"
    events    = ["s3:ObjectTagging:*"]
  }
  depends_on = [aws_sqs_queue_policy.uploads]
}
resource "aws_s3_bucket_replication_configuration" "source" {
  bucket = aws_s3_bucket_versioning.source.id
  role   = "arn:aws-coffer:site:::terraform"
  rule {
    id     = "all"
    status = "Enabled"
    filter {}
    delete_marker_replication { status = var.text == "one" ? "Enabled" : "Disabled" }
    destination { bucket = "arn:aws:s3:::tf-copy" }
  }
  rule {
    priority = 1
    status   = "Enabled"
    filter { prefix = "${var.text}/" }
    delete_marker_replication { status = "Disabled" }
    source_selection_criteria {
      sse_kms_encrypted_objects { status = "Enabled" }
    }
    destination {
      bucket        = "arn:aws-coffer:site:::terraform/tf-other"
      storage_class = "STANDARD"
      encryption_configuration { replica_kms_key_id = "arn:aws:kms:us-east-1:000000000000:alias/copies" }
      metrics { status = "Enabled" }
    }
  }
  rule {
    id       = "tagged"
    priority = 2
    status   = "Disabled"
    filter {
      and {
        prefix = "x/"
        tags   = { a = "b", c = var.text }
      }
    }
    delete_marker_replication { status = "Disabled" }
    destination { bucket = "arn:aws:s3:::tf-copy" }
  }
}
data "aws_sqs_queue" "uploads" { name = aws_sqs_queue.uploads.name }
data "aws_sqs_queues" "all" { depends_on = [aws_sqs_queue.plain, aws_sqs_queue.uploads, aws_sqs_queue.deletions] }
locals {
  # Version 6 imports a queue only by a URL of this form. It still calls the configured endpoint.
  uploads = "https://sqs.us-east-1.amazonaws.com/${data.aws_caller_identity.me.account_id}/tf-uploads"
  imports = {
    "aws_sqs_queue.uploads"                          = local.uploads
    "aws_sqs_queue_policy.uploads"                   = local.uploads
    "aws_s3_bucket_notification.source"              = aws_s3_bucket.source.id
    "aws_s3_bucket_replication_configuration.source" = aws_s3_bucket.source.id
  }
}
