terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 6.0"
    }
  }
}
provider "aws" {}
output "imports" {
  value = join("\n", [for to, id in local.imports : "import {\n  to = ${to}\n  id = \"${id}\"\n}"])
}
