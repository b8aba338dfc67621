# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The GitLab component: a job that signs files with a key in FerroHSM after one round of votes. It runs the same code as action.yml.
spec:
  inputs:
    url:
      description: The address of the HTTP service. It is also the audience of the job's JWT.
    signing-file:
      description: >-
        A signing file for `ferrohsm key sign-all`, which needs FerroHSM and Java in the image.
        It replaces public-key, files, key, format, output, hash and pss.
      default: ""
    # The inputs that signing-file replaces have their defaults in the code, so that it can tell whether they were given.
    # public-key and files are required without it.
    public-key:
      description: A file with the public key or a certificate, that text itself, or an OpenPGP fingerprint. For OpenPGP, each further line adds a signer.
      default: ""
    files:
      description: The files to sign, one pattern on each line, with *, ? and **. A line that begins with ! excludes files.
      default: ""
    key:
      description: The key's label, or a version such as release@1. Several keys each have a line. The default is release.
      default: ""
    format:
      description: bare and openpgp-binary write FILE.sig, and the others FILE.asc. The default is bare.
      options: ["", bare, openpgp, openpgp-binary, openpgp-clear]
      default: ""
    directory:
      description: The folder in which files, output and the paths in the signing file begin. Approvers see the names from there on.
      default: .
    output:
      description: Another name for the signature, if there is only one file.
      default: ""
    purpose:
      description: Tells approvers what the signatures are for.
      default: ""
    hash:
      description: sha256, sha384 or sha512. The default is sha256, unless OpenPGP needs more for the key's curve.
      default: ""
    pss:
      description: Whether a bare RSA signature uses PSS. The default is false.
      options: ["", "true", "false"]
      default: ""
    ca-file:
      description: A file with the service's CA, if it is not a public one.
      default: ""
    job:
      description: The job's name.
      default: sign
    stage:
      description: It gets the files as artifacts of earlier stages.
      default: deploy
    rules:
      description: When the job runs.
      type: array
      default:
        - if: $CI_COMMIT_TAG
    timeout:
      description: How long the job may wait for votes. The runner's own limit still applies.
      default: 3h
    image:
      description: It needs Node.js 24, and git for the input repository. For signing-file, it also needs FerroHSM, Java and git.
      default: node:24
    repository:
      description: The address of your mirror of FerroHSM's repository. Without it, the code must be in the project's folder .ferrohsm.
      default: ""
    commit:
      description: The commit of that mirror, with all its digits.
      regex: ^([0-9a-f]{40}|[0-9a-f]{64})?$
      default: ""
---
"$[[ inputs.job ]]":
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  rules: $[[ inputs.rules ]]
  timeout: $[[ inputs.timeout ]]
  id_tokens:
    FERROHSM_JWT:
      aud: $[[ inputs.url ]]
  # The inputs reach the script as variables, so that no shell reads them as commands.
  variables:
    INPUT_URL: $[[ inputs.url ]]
    INPUT_SIGNING_FILE: $[[ inputs.signing-file ]]
    INPUT_PUBLIC_KEY: $[[ inputs.public-key ]]
    INPUT_FILES: $[[ inputs.files ]]
    INPUT_KEY: $[[ inputs.key ]]
    INPUT_FORMAT: $[[ inputs.format ]]
    INPUT_DIRECTORY: $[[ inputs.directory ]]
    INPUT_OUTPUT: $[[ inputs.output ]]
    INPUT_PURPOSE: $[[ inputs.purpose ]]
    INPUT_HASH: $[[ inputs.hash ]]
    INPUT_PSS: $[[ inputs.pss ]]
    INPUT_CA_FILE: $[[ inputs.ca-file ]]
    INPUT_REPOSITORY: $[[ inputs.repository ]]
    INPUT_COMMIT: $[[ inputs.commit ]]
  # The pipeline's default is meant for other images.
  before_script: []
  script:
    # A component is only this file: GitLab does not check out the project that it comes from.
    - |
      if [ -n "$INPUT_REPOSITORY$INPUT_COMMIT" ]; then
        git init -q .ferrohsm
        git -C .ferrohsm fetch -q --depth 1 -- "${INPUT_REPOSITORY:?commit needs the input repository}" \
          "${INPUT_COMMIT:?repository needs the input commit}"
        git -C .ferrohsm checkout -q "$INPUT_COMMIT" -- sdk/typescript
      fi
    - node .ferrohsm/sdk/typescript/ci/sign.ts
  # It also runs when the job is cancelled, since GitLab 17.0.
  after_script:
    - node .ferrohsm/sdk/typescript/ci/withdraw.ts
  # The step takes files that it has signed in place out of git's index, so they are untracked too.
  artifacts:
    untracked: true
    exclude: [.ferrohsm, .ferrohsm/**/*]
