# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0

data "aws_partition" "current" {}

# FerroHSM locks each checkpoint as it writes it, so the bucket needs no default retention.
resource "aws_s3_bucket" "anchors" {
  bucket_prefix       = "${var.name}-anchors-"
  object_lock_enabled = true
  tags                = var.tags

  lifecycle {
    prevent_destroy = true
  }
}

resource "aws_s3_bucket_public_access_block" "anchors" {
  bucket                  = aws_s3_bucket.anchors.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "aws_s3_bucket_policy" "anchors" {
  bucket = aws_s3_bucket_public_access_block.anchors.bucket
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Deny"
      Principal = "*"
      Action    = "s3:*"
      Resource  = [aws_s3_bucket.anchors.arn, "${aws_s3_bucket.anchors.arn}/*"]
      Condition = { Bool = { "aws:SecureTransport" = "false" } }
    }]
  })
}

resource "aws_iam_role" "anchors" {
  name               = "${var.name}-anchors"
  assume_role_policy = local.trust_in_the_pods
  tags               = var.tags
}

resource "aws_iam_role_policy" "anchors" {
  name = "anchors"
  role = aws_iam_role.anchors.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect   = "Allow"
      Action   = ["s3:PutObject", "s3:PutObjectRetention", "s3:GetObject", "s3:GetObjectRetention"]
      Resource = "${aws_s3_bucket.anchors.arn}/*"
      }, {
      Effect   = "Allow"
      Action   = ["s3:ListBucket"]
      Resource = aws_s3_bucket.anchors.arn
    }]
  })
}
