# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
name: Sign with FerroHSM
description: Signs files with a key in FerroHSM after one round of votes, and verifies each signature with a pinned public key.

inputs:
  url:
    description: The address of the HTTP service, or several with commas.
    required: true
  signing-file:
    description: >-
      A signing file for `ferrohsm key sign-all`, which needs FerroHSM and Java on the runner.
      It replaces public-key, files, key, format, output, hash and pss.
  # The inputs that signing-file replaces have their defaults in the code, so that it can tell whether they were given.
  # public-key and files are required without it.
  public-key:
    description: A file with the public key or a certificate, that text itself, or an OpenPGP fingerprint. For OpenPGP, each further line adds a signer.
  files:
    description: The files to sign, one pattern on each line, with *, ? and **. A line that begins with ! excludes files.
  key:
    description: The key's label, or a version such as release@1. Several keys each have a line. The default is release.
  format:
    description: bare (FILE.sig, the default), openpgp (FILE.asc), openpgp-binary (FILE.sig) or openpgp-clear (FILE.asc).
  directory:
    description: The folder in which files, output and the paths in the signing file begin. Approvers see the names from there on.
    default: .
  output:
    description: Another name for the signature, if there is only one file.
  purpose:
    description: Tells approvers what the signatures are for.
  hash:
    description: sha256, sha384 or sha512. The default is sha256, unless OpenPGP needs more for the key's curve.
  pss:
    description: Whether a bare RSA signature uses PSS. The default is false.
  ca-file:
    description: A file with the service's CA, if it is not a public one.
  audience:
    description: The audience of the job's JWT. The default is the first address.

outputs:
  signatures:
    description: The paths of the signatures and of the files that were signed in place, one on each line.
  request:
    description: The ids of the approval requests, one on each line.

# Node.js 24 runs TypeScript as it is, so there is nothing to build or install.
runs:
  using: node24
  main: sdk/typescript/ci/sign.ts
  post: sdk/typescript/ci/withdraw.ts
  post-if: cancelled() || failure()
