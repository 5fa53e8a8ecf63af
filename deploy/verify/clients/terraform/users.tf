variable "text" { default = "one" }
resource "aws_iam_user" "u" {
  name          = "tf-user"
  path          = "/team/"
  force_destroy = true
  tags          = { stage = var.text }
}
resource "aws_iam_access_key" "u" {
  user   = aws_iam_user.u.name
  status = var.text == "one" ? "Active" : "Inactive"
}
resource "aws_iam_group" "g" { name = "tf-${var.text}" }
resource "aws_iam_group_membership" "m" {
  name  = "members"
  group = aws_iam_group.g.name
  users = [aws_iam_user.u.name]
}
resource "aws_iam_user_group_membership" "m" {
  user   = aws_iam_user.second.name
  groups = [aws_iam_group.h.name]
}
resource "aws_iam_user" "second" { name = "tf-second" }
resource "aws_iam_group" "h" { name = "tf-h" }
data "aws_iam_policy_document" "read" {
  statement {
    actions   = ["s3:GetObject", "s3:ListBucket"]
    resources = ["arn:aws:s3:::tf-${var.text}", "arn:aws:s3:::tf-${var.text}/*"]
  }
}
resource "aws_iam_policy" "read" {
  name        = "tf-read"
  description = "reads"
  policy      = data.aws_iam_policy_document.read.json
  tags        = { stage = var.text }
}
resource "aws_iam_user_policy" "p" {
  name   = "inline"
  user   = aws_iam_user.u.name
  policy = data.aws_iam_policy_document.read.json
}
resource "aws_iam_group_policy" "p" {
  name   = "inline"
  group  = aws_iam_group.h.name
  policy = data.aws_iam_policy_document.read.json
}
resource "aws_iam_user_policy_attachment" "a" {
  user       = aws_iam_user.u.name
  policy_arn = aws_iam_policy.read.arn
}
resource "aws_iam_group_policy_attachment" "a" {
  group      = aws_iam_group.h.name
  policy_arn = aws_iam_policy.read.arn
}
resource "aws_iam_role" "r" {
  name                  = "tf-role"
  description           = "a role ${var.text}"
  max_session_duration  = var.text == "one" ? 3600 : 7200
  permissions_boundary  = var.text == "one" ? aws_iam_policy.read.arn : null
  force_detach_policies = true
  tags                  = { stage = var.text }
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { AWS = aws_iam_user.u.arn }
    }]
  })
}
resource "aws_iam_role_policy" "p" {
  name   = "inline"
  role   = aws_iam_role.r.id
  policy = data.aws_iam_policy_document.read.json
}
resource "aws_iam_role_policy_attachment" "a" {
  role       = aws_iam_role.r.name
  policy_arn = aws_iam_policy.read.arn
}
resource "aws_iam_role_policy_attachments_exclusive" "e" {
  role_name   = aws_iam_role.r.name
  policy_arns = [aws_iam_role_policy_attachment.a.policy_arn]
}
resource "aws_iam_openid_connect_provider" "o" {
  url             = "https://idp.example.org"
  client_id_list  = ["storage"]
  thumbprint_list = ["0123456789012345678901234567890123456789"]
}
resource "aws_iam_account_alias" "a" { account_alias = "tf-account" }
data "aws_iam_user" "u" { user_name = aws_iam_user.u.name }
data "aws_iam_role" "r" { name = aws_iam_role.r.name }
data "aws_iam_group" "g" {
  group_name = aws_iam_group.g.name
  depends_on = [aws_iam_group_membership.m]
}
data "aws_iam_policy" "p" { arn = aws_iam_policy.read.arn }
data "aws_iam_users" "all" {}
data "aws_iam_roles" "all" { depends_on = [aws_iam_role.r] }
data "aws_iam_account_alias" "a" { depends_on = [aws_iam_account_alias.a] }
data "aws_iam_session_context" "me" { arn = data.aws_caller_identity.me.arn }
data "aws_caller_identity" "me" {}
data "aws_iam_principal_policy_simulation" "s" {
  policy_source_arn = aws_iam_user.u.arn
  action_names      = ["s3:GetObject"]
  resource_arns     = ["arn:aws:s3:::tf-${var.text}/x"]
  depends_on        = [aws_iam_user_policy.p]
}
locals {
  imports = {
    "aws_iam_user.u"        = aws_iam_user.u.name
    "aws_iam_role.r"        = aws_iam_role.r.name
    "aws_iam_policy.read"   = aws_iam_policy.read.arn
    "aws_iam_group.h"       = aws_iam_group.h.name
    "aws_iam_role_policy.p" = "${aws_iam_role.r.name}:inline"
  }
}
output "allowed" { value = data.aws_iam_principal_policy_simulation.s.all_allowed }
