variable "text" { default = "one" }
data "aws_caller_identity" "me" {}
data "aws_iam_policy_document" "key" {
  statement {
    sid       = "root"
    actions   = ["kms:*"]
    resources = ["*"]
    principals {
      type        = "AWS"
      identifiers = ["arn:aws:iam::${data.aws_caller_identity.me.account_id}:root"]
    }
  }
}
resource "aws_kms_key" "symmetric" {
  description             = "reports ${var.text}"
  enable_key_rotation     = true
  rotation_period_in_days = var.text == "one" ? 180 : 200
  deletion_window_in_days = 7
  policy                  = data.aws_iam_policy_document.key.json
  tags                    = { stage = var.text, team = "storage" }
}
resource "aws_kms_key" "rsa" {
  customer_master_key_spec = "RSA_2048"
  key_usage                = "SIGN_VERIFY"
  deletion_window_in_days  = 7
}
resource "aws_kms_key" "ecc" {
  customer_master_key_spec = "ECC_NIST_P256"
  key_usage                = "SIGN_VERIFY"
  deletion_window_in_days  = 7
}
resource "aws_kms_key" "agree" {
  customer_master_key_spec = "ECC_NIST_P384"
  key_usage                = "KEY_AGREEMENT"
  deletion_window_in_days  = 7
}
resource "aws_kms_key" "hmac" {
  customer_master_key_spec = "HMAC_256"
  key_usage                = "GENERATE_VERIFY_MAC"
  deletion_window_in_days  = 7
}
resource "aws_kms_key" "regions" {
  multi_region            = true
  deletion_window_in_days = 7
}
resource "aws_kms_key" "disabled" {
  is_enabled              = var.text != "one"
  deletion_window_in_days = 7
}
resource "aws_kms_key" "separate" {
  deletion_window_in_days = 7
}
resource "aws_kms_key_policy" "separate" {
  key_id = aws_kms_key.separate.id
  policy = jsonencode({
    Version = "2012-10-17"
    Id      = "example ${var.text}"
    Statement = [{
      Sid       = "all"
      Effect    = "Allow"
      Principal = { AWS = "*" }
      Action    = "kms:*"
      Resource  = "*"
    }]
  })
}
resource "aws_kms_alias" "reports" {
  name          = "alias/reports"
  target_key_id = var.text == "one" ? aws_kms_key.symmetric.key_id : aws_kms_key.separate.key_id
}
resource "aws_kms_alias" "prefixed" {
  name_prefix   = "alias/some-"
  target_key_id = aws_kms_key.rsa.arn
}
resource "aws_kms_grant" "reader" {
  name              = "reader"
  key_id            = aws_kms_key.symmetric.key_id
  grantee_principal = "arn:aws:iam::${data.aws_caller_identity.me.account_id}:root"
  operations        = var.text == "one" ? ["Encrypt", "Decrypt", "GenerateDataKey"] : ["Encrypt", "Decrypt"]
  constraints {
    encryption_context_equals = { Department = "Finance" }
  }
}
resource "aws_kms_grant" "retiring" {
  key_id             = aws_kms_key.separate.arn
  grantee_principal  = "arn:aws:iam::${data.aws_caller_identity.me.account_id}:root"
  retiring_principal = "arn:aws:iam::${data.aws_caller_identity.me.account_id}:root"
  operations         = ["DescribeKey", "CreateGrant", "Decrypt"]
  retire_on_delete   = true
}
resource "aws_kms_external_key" "material" {
  description             = "external ${var.text}"
  deletion_window_in_days = 7
  key_material_base64     = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="
  enabled                 = true
  tags                    = { stage = var.text }
}
resource "aws_kms_external_key" "expiring" {
  deletion_window_in_days = 7
  key_material_base64     = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="
  valid_to                = "2027-10-01T00:00:00Z"
}
resource "aws_kms_external_key" "empty" {
  deletion_window_in_days = 7
}
resource "aws_kms_ciphertext" "secret" {
  key_id    = aws_kms_key.separate.key_id
  plaintext = "a secret ${var.text}"
  context   = { reader = "terraform" }
}
data "aws_kms_key" "by_alias" { key_id = aws_kms_alias.reports.name }
data "aws_kms_key" "rsa" { key_id = aws_kms_key.rsa.arn }
data "aws_kms_key" "regions" { key_id = aws_kms_key.regions.arn }
data "aws_kms_alias" "reports" { name = aws_kms_alias.reports.name }
data "aws_kms_alias" "s3" { name = "alias/aws/s3" }
data "aws_kms_public_key" "rsa" { key_id = aws_kms_key.rsa.arn }
data "aws_kms_secrets" "secret" {
  secret {
    name    = "it"
    payload = aws_kms_ciphertext.secret.ciphertext_blob
    context = { reader = "terraform" }
  }
}
output "secret" { value = nonsensitive(data.aws_kms_secrets.secret.plaintext["it"]) }
locals {
  imports = {
    "aws_kms_key.symmetric"       = aws_kms_key.symmetric.id
    "aws_kms_key.rsa"             = aws_kms_key.rsa.id
    "aws_kms_key_policy.separate" = aws_kms_key_policy.separate.id
    "aws_kms_alias.reports"       = aws_kms_alias.reports.id
    "aws_kms_grant.reader"        = "${aws_kms_grant.reader.key_id}:${aws_kms_grant.reader.grant_id}"
  }
}
