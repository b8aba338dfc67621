# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
name: Sign with FerroHSM
description: Signs files with a key in FerroHSM after one round of votes, and verifies each signature with a pinned public key.

inputs:
  url:
    description: The address of the HTTP service, or several with commas.
    required: true
  public-key:
    description: A file with the public key or a certificate, that text itself, or an OpenPGP fingerprint. For OpenPGP, each further line adds a signer.
    required: true
  files:
    description: The files to sign, one pattern on each line, with *, ? and **. A line that begins with ! excludes files.
    required: true
  key:
    description: The key's label, or a version such as release@1. Several keys each have a line.
    default: release
  format:
    description: bare (FILE.sig), openpgp (FILE.asc), openpgp-binary (FILE.sig) or openpgp-clear (FILE.asc).
    default: bare
  directory:
    description: The folder in which files and output begin. Approvers see the names from there on.
    default: .
  output:
    description: Another name for the signature, if there is only one file.
  purpose:
    description: Tells approvers what the signatures are for.
  hash:
    description: sha256, sha384 or sha512. The default is sha256, unless OpenPGP needs more for the key's curve.
  pss:
    description: Whether a bare RSA signature uses PSS.
    default: "false"
  ca-file:
    description: A file with the service's CA, if it is not a public one.
  audience:
    description: The audience of the job's JWT. The default is the first address.

outputs:
  signatures:
    description: The paths of the signatures, one on each line.
  request:
    description: The id of the approval request, if there was one. Each further key adds a line.

# Node.js 24 runs TypeScript as it is, so there is nothing to build or install.
runs:
  using: node24
  main: sdk/typescript/ci/sign.ts
  post: sdk/typescript/ci/withdraw.ts
  post-if: cancelled() || failure()
