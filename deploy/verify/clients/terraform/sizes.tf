variable "bucket" { type = string }
variable "samples" { type = string }
resource "aws_s3_object" "sample" {
  for_each = fileset(var.samples, "*")
  bucket   = var.bucket
  key      = "sizes/${each.key}"
  source   = "${var.samples}/${each.key}"
}
locals { imports = {} }
