# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
openapi: 3.0.3
info:
  title: FerroHSM
  version: '1'
  description: >-
    Keys, JWT issuers and approvals. The credential selects the token. A client certificate can take the place of the API token.
    Vault's transit routes, below /v1, are described in docs/reference/vault.md.
    Any call that suspends, retires, edits, denies or deletes can return the header FerroHSM-Warning, if its change is in force but not saved yet.
  license: {name: Apache-2.0}
servers:
  - url: /
security:
  - apiToken: []
paths:
  /api/v1/whoami:
    get:
      operationId: whoami
      summary: Show the caller and its rights
      responses:
        '200':
          description: The client.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Identity'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/invitation:
    get:
      operationId: getInvitation
      summary: Show an invitation
      description: It never shows a key or a fingerprint.
      security: [{invitation: []}]
      responses:
        '200':
          description: The invitation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Invitation'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/invitation/key-file:
    post:
      operationId: handInKeyFile
      summary: Hand in the public key of a key file
      description: Answers 409 if the link has taken another key file.
      security: [{invitation: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InvitedKeyFile'}
      responses:
        '200':
          description: The invitation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Invitation'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/invitation/passkey:
    post:
      operationId: handInPasskey
      summary: Hand in a new passkey
      description: Answers 409 if the link has taken another passkey.
      security: [{invitation: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InvitedPasskey'}
      responses:
        '200':
          description: The invitation. The first answer has a sign-in, which works once the passkey is enrolled.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Invitation'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/sign-in/challenge:
    get:
      operationId: getChallenge
      summary: Get a challenge for signing in
      description: It is good for one sign-in, within five minutes.
      security: []
      responses:
        '200':
          description: The challenge.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Challenge'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/sign-in:
    post:
      operationId: signIn
      summary: Sign in with a passkey or a key file
      description: The secret is sent like an API token, but uses no key. With the right `suspend`, it can list keys, read about them and call `/suspend`. docs/spec/people.md says what to sign.
      security: []
      parameters:
        - name: FerroHSM-Release
          in: header
          description: Required with a key file. It is the major release whose requests the caller can read, and must not be below the service's.
          schema: {type: integer, minimum: 2}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SignInProof'}
      responses:
        '200':
          description: The sign-in.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SignIn'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: signOut
      summary: End the sign-in that makes this call
      responses:
        '204':
          description: The secret no longer works.
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys:
    get:
      operationId: listKeys
      summary: List the client's keys
      description: Searches labels, types and tags. A key that is rotated between two pages can appear twice.
      parameters:
        - $ref: '#/components/parameters/LabelFilter'
        - $ref: '#/components/parameters/TypeFilter'
        - $ref: '#/components/parameters/TagFilter'
        - $ref: '#/components/parameters/IdFilter'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
      responses:
        '200':
          description: A page of keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyList'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: createKey
      summary: Generate a key
      description: Needs the right `create`. Answers 409 if the label is taken.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewKey'}
      responses:
        '201':
          description: The new key.
          headers:
            ETag: {schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Key'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}:
    get:
      operationId: getKey
      summary: Show a key
      parameters:
        - $ref: '#/components/parameters/Label'
      responses:
        '200':
          description: The key.
          headers:
            ETag: {schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Key'}
            application/x-pem-file:
              schema: {type: string}
            application/jwk+json:
              schema: {$ref: '#/components/schemas/Jwk'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: destroyKey
      summary: Destroy one version of a key
      description: Needs the right `destroy`. The version's public key and certificate go with it. The newest version must be the last to go.
      parameters:
        - $ref: '#/components/parameters/RequiredIfMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/DestroyedVersion'
        - $ref: '#/components/parameters/VersionId'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      responses:
        '204':
          description: Destroyed, or moved to the trash.
          headers:
            FerroHSM-Effects: {schema: {type: string}, description: 'What was done, in words.'}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
    patch:
      operationId: editKey
      summary: Change the label or tags of all versions
      description: Needs the right `edit` and, under a policy, the approval of its administration.
      parameters:
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/KeyEdit'}
      responses:
        '204':
          description: Changed.
          headers:
            FerroHSM-Effects: {schema: {type: string}, description: 'What was done, in words.'}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/csr:
    post:
      operationId: requestCertificate
      summary: Sign a certificate request with the newest version
      description: Needs the right `sign`. If that needs approval, the answer is 403 with a link; repeat the call once it is approved.
      parameters:
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CsrInput'}
      responses:
        '200':
          description: The request (RFC 2986).
          content:
            application/x-pem-file:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/certificate:
    get:
      operationId: getCertificate
      summary: Get a key's certificate
      description: The issuers that were stored with it follow.
      parameters:
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Version'
        - $ref: '#/components/parameters/VersionId'
      responses:
        '200':
          description: The chain.
          content:
            application/x-pem-file:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
    put:
      operationId: setCertificate
      summary: Store or replace a key's certificate
      description: Needs the right `edit`. Up to nine issuers can follow it, in order.
      parameters:
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Version'
        - $ref: '#/components/parameters/VersionId'
      requestBody:
        required: true
        content:
          application/x-pem-file:
            schema: {type: string}
      responses:
        '204':
          description: Stored.
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: removeCertificate
      summary: Remove a key's certificate
      description: Needs the right `edit`. Its issuers stay, and so does a certificate that the SO has marked as trusted.
      parameters:
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Version'
        - $ref: '#/components/parameters/VersionId'
      responses:
        '204':
          description: Removed.
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/public:
    get:
      operationId: getPublicKey
      summary: Get a public key
      parameters:
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Version'
        - $ref: '#/components/parameters/VersionId'
        - $ref: '#/components/parameters/Format'
      responses:
        '200':
          description: The public key.
          content:
            application/x-pem-file:
              schema: {type: string}
            application/json:
              schema: {$ref: '#/components/schemas/Jwk'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/rotate:
    post:
      operationId: rotateKey
      summary: Add a new version, and retire the older ones
      description: Needs the right `rotate` and, if the policy's administration names `rotate`, its approval.
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      responses:
        '200':
          description: The key.
          headers:
            ETag: {schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Key'}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/suspend:
    post:
      operationId: suspendKey
      summary: Stop every active version of a key at once
      description: Needs the right `suspend`, and never waits for approval. Undoing it needs the right `edit`, or `ferrohsm key resume`.
      parameters:
        - $ref: '#/components/parameters/Label'
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SuspendInput'}
      responses:
        '200':
          description: The key.
          headers:
            FerroHSM-Warning: {schema: {type: string}, description: 'Says why a restore would undo the change.'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Key'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/state:
    post:
      operationId: changeKeyState
      summary: Suspend, resume, retire, trash or restore a key
      description: Needs the right `suspend` to suspend, `destroy` to trash, and `edit` for the others. Under a policy, it needs the same approval as the command.
      parameters:
        - $ref: '#/components/parameters/IfMatch'
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/StateInput'}
      responses:
        '204':
          description: Changed.
          headers:
            FerroHSM-Warning: {schema: {type: string}, description: 'Says why a restore would undo the change.'}
            FerroHSM-Effects: {schema: {type: string}, description: 'What was done, in words.'}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/overview:
    get:
      operationId: getKeyOverview
      summary: Show the rules that apply to a key, and its last successful use
      description: Needs no right beyond the key. Who used it needs the right `audit`.
      parameters:
        - $ref: '#/components/parameters/Label'
      responses:
        '200':
          description: The overview.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyOverview'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/sign:
    post:
      operationId: sign
      summary: Sign data or a digest, or compute an HMAC
      description: Needs the right `sign`.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Algorithm'
        - $ref: '#/components/parameters/SignatureFormat'
        - $ref: '#/components/parameters/UploadVersion'
        - $ref: '#/components/parameters/UploadId'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SignInput'}
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The result, in `signature`.
          headers:
            FerroHSM-Version: {$ref: '#/components/headers/Version'}
            FerroHSM-Algorithm: {$ref: '#/components/headers/Algorithm'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
            application/octet-stream:
              schema: {type: string, format: binary}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/verify:
    post:
      operationId: verify
      summary: Verify a signature or an HMAC
      description: Needs the right `verify`.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Algorithm'
        - $ref: '#/components/parameters/SignatureFormat'
        - $ref: '#/components/parameters/UploadVersion'
        - $ref: '#/components/parameters/UploadId'
        - $ref: '#/components/parameters/Signature'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VerifyInput'}
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The result, in `valid`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/encrypt:
    post:
      operationId: encrypt
      summary: Encrypt with the newest version
      description: Needs the right `encrypt`.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/AssociatedData'
        - $ref: '#/components/parameters/UploadId'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/EncryptInput'}
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The result, in `ciphertext`.
          headers:
            FerroHSM-Version: {$ref: '#/components/headers/Version'}
            FerroHSM-Algorithm: {$ref: '#/components/headers/Algorithm'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
            application/octet-stream:
              schema: {type: string, format: binary}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/decrypt:
    post:
      operationId: decrypt
      summary: Decrypt
      description: Needs the right `decrypt`.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/AssociatedData'
        - $ref: '#/components/parameters/UploadId'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DecryptInput'}
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The result, in `plaintext`.
          headers:
            FerroHSM-Version: {$ref: '#/components/headers/Version'}
            FerroHSM-Algorithm: {$ref: '#/components/headers/Algorithm'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
            application/octet-stream:
              schema: {type: string, format: binary}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/rewrap:
    post:
      operationId: rewrap
      summary: Encrypt a ciphertext again with the newest version
      description: Needs the right `rewrap`.
      parameters:
        - $ref: '#/components/parameters/Label'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DecryptInput'}
      responses:
        '200':
          description: The result, in `ciphertext`.
          headers:
            FerroHSM-Version: {$ref: '#/components/headers/Version'}
            FerroHSM-Algorithm: {$ref: '#/components/headers/Algorithm'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
            application/octet-stream:
              schema: {type: string, format: binary}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/wrap:
    post:
      operationId: wrap
      summary: Export another key under this one
      description: Needs the right `wrap`, and both keys among the client's.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WrapInput'}
      responses:
        '200':
          description: The result, in `wrapped`.
          headers:
            FerroHSM-Version: {$ref: '#/components/headers/Version'}
            FerroHSM-Algorithm: {$ref: '#/components/headers/Algorithm'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
            application/octet-stream:
              schema: {type: string, format: binary}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/unwrap:
    post:
      operationId: unwrap
      summary: Import a key that is wrapped under this one
      description: Needs the right `unwrap`. The new key cannot be exported.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UnwrapInput'}
      responses:
        '204':
          description: The key was imported.
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/sign-files:
    post:
      operationId: signFiles
      summary: Sign up to 1,000 files with one approval
      description: Needs the right `sign`. Approvers see each file's name and checksum. All files are signed, or none. The body can have 4 MiB.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SignFilesInput'}
      responses:
        '200':
          description: The result, in `signatures`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/openpgp:
    get:
      operationId: getOpenPgpCertificate
      summary: Get a key's OpenPGP certificate
      parameters:
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Version'
      responses:
        '200':
          description: The certificate, in ASCII armor.
          content:
            application/pgp-keys:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: certifyOpenPgp
      summary: Create or import a key's OpenPGP certificate
      description: Needs the right `sign`, and the approval that a signature needs. If the version already has that certificate, it is only returned.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OpenPgpInput'}
      responses:
        '200':
          description: The result, in `certificate`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/derive:
    post:
      operationId: derive
      summary: Agree on a secret with ECDH or X25519
      description: Needs the right `derive`. Under a policy, the rules must also allow `export` for the key's tags.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DeriveInput'}
      responses:
        '200':
          description: The result, in `secret`.
          headers:
            FerroHSM-Version: {$ref: '#/components/headers/Version'}
            FerroHSM-Algorithm: {$ref: '#/components/headers/Algorithm'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
            application/octet-stream:
              schema: {type: string, format: binary}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/decapsulate:
    post:
      operationId: decapsulate
      summary: Get the secret of an ML-KEM ciphertext
      description: Needs the right `decapsulate`. Under a policy, the rules must also allow `export` for the key's tags.
      parameters:
        - $ref: '#/components/parameters/IdempotencyKey'
        - $ref: '#/components/parameters/Label'
        - $ref: '#/components/parameters/Purpose'
        - $ref: '#/components/parameters/Prefer'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DecapsulateInput'}
      responses:
        '200':
          description: The result, in `secret`.
          headers:
            FerroHSM-Version: {$ref: '#/components/headers/Version'}
            FerroHSM-Algorithm: {$ref: '#/components/headers/Algorithm'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
            application/octet-stream:
              schema: {type: string, format: binary}
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/release-nonce:
    get:
      operationId: getReleaseNonce
      summary: Get a nonce for evidence
      description: Needs the right `release`. Any node accepts the nonce for 60 seconds.
      responses:
        '200':
          description: The nonce.
          content:
            application/json:
              schema:
                type: object
                required: [nonce]
                properties:
                  nonce: {type: string, format: byte}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/release:
    post:
      operationId: release
      summary: Decrypt a secret for evidence of what a machine runs
      description: Needs the right `release`, and evidence that is enrolled for the client. The policy's rules for `decrypt` apply. Until an approval is given, the answer is 403.
      parameters:
        - $ref: '#/components/parameters/Label'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReleaseInput'}
      responses:
        '200':
          description: The evidence was accepted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Released'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/results/{id}:
    get:
      operationId: getResult
      summary: Get the result of a call that needed approval
      description: Carries out the call once it is approved, and repeats the result for an hour. Answers 403 if the request was denied or has expired.
      parameters:
        - $ref: '#/components/parameters/Prefer'
        - $ref: '#/components/parameters/Id'
      responses:
        '200':
          description: What the call would have answered.
          headers:
            FerroHSM-Version: {$ref: '#/components/headers/Version'}
            FerroHSM-Algorithm: {$ref: '#/components/headers/Algorithm'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Result'}
            application/octet-stream:
              schema: {type: string, format: binary}
        '204':
          description: The key was changed, destroyed or imported.
        '202': {$ref: '#/components/responses/Waiting'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/requests:
    get:
      operationId: listRequests
      summary: List open approval requests
      description: Shows the client's own, or all with the right `review`.
      parameters:
        - $ref: '#/components/parameters/State'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
      responses:
        '200':
          description: First those that lack the vote of the client's owners, and otherwise oldest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RequestList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/requests/{id}:
    get:
      operationId: getRequest
      summary: Show a request, open or closed
      parameters:
        - $ref: '#/components/parameters/Id'
      responses:
        '200':
          description: The request.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
        default: {$ref: '#/components/responses/Problem'}
    delete:
      operationId: withdrawRequest
      summary: Withdraw one of the client's own requests
      description: Answers 409 if it is already closed.
      parameters:
        - $ref: '#/components/parameters/Id'
      responses:
        '200':
          description: The request, which is now superseded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/requests/{id}/file:
    get:
      operationId: getRequestFile
      summary: Get a request as a file for `ferrohsm approval sign`
      parameters:
        - $ref: '#/components/parameters/Id'
        - name: format
          in: query
          description: It can be left out. The file always has the text of a change or a policy, or the list of files.
          schema: {type: integer, enum: [2], default: 2}
      responses:
        '200':
          description: The file.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/requests/{id}/files:
    get:
      operationId: listRequestedFiles
      summary: List the files that a request would sign
      description: The list is empty for other requests. Answers 404 once the request has ended without a vote.
      parameters:
        - $ref: '#/components/parameters/Id'
      responses:
        '200':
          description: The files, sorted by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RequestedFiles'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/requests/{id}/standing:
    get:
      operationId: getStanding
      summary: Get a request with its votes and approvers, as the token encodes them
      description: Needs the right `review`. `ferrohsm approval show URL` reads this; docs/spec/approval.md has the formats.
      parameters:
        - $ref: '#/components/parameters/Id'
      responses:
        '200':
          description: The rows `request/<id>` and `people`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Standing'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/requests/{id}/votes:
    post:
      operationId: vote
      summary: Submit a signed vote
      description: Needs the right `review`. The signature decides whose vote it is.
      parameters:
        - $ref: '#/components/parameters/Id'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PasskeyVote'}
          text/plain:
            schema: {type: string, pattern: '^ferrohsm-approval-vote 1 [0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\r?\n([A-Za-z0-9+/]{4})+([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?\r?\n?$', description: The file that `ferrohsm approval sign` wrote. It is also read as mail wraps and quotes it.}
      responses:
        '200':
          description: The request after the vote.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Request'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/approvals:
    get:
      operationId: listApprovals
      summary: List requests in words, by what the caller has to do
      description: Shows the client's own, or all with the right `review`.
      parameters:
        - {name: queue, in: query, schema: {type: string, enum: [mine, others, past], default: mine}, description: "Those that lack the caller's vote, the other open ones, or closed ones."}
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/ShortLimit'
      responses:
        '200':
          description: Open requests oldest first, past ones newest first. A page can be short and still have a successor.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ApprovalList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/approvals/{id}:
    get:
      operationId: getApproval
      summary: Show a request in words, with the difference of a change
      description: The words are those of `ferrohsm approval show`. They are for people, and can change.
      parameters:
        - $ref: '#/components/parameters/Id'
      responses:
        '200':
          description: The request.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Approval'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/policy/rules:
    get:
      operationId: getPolicyRules
      summary: Show the policy as sentences
      description: Needs the right `review`.
      responses:
        '200':
          description: Without a policy, only an empty `rules`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PolicyRules'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/policy/changes:
    get:
      operationId: listChanges
      summary: List the changes that `apply` and `policy apply` have made
      description: Needs the right `review`.
      parameters:
        - $ref: '#/components/parameters/ShortLimit'
      responses:
        '200':
          description: Newest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ChangeList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/people:
    get:
      operationId: listPeople
      summary: List the approvers and their groups
      description: Needs the right `review`.
      responses:
        '200':
          description: By name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Roster'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/people/memberships:
    get:
      operationId: listMemberships
      summary: List who was in which group when
      description: Needs the right `review`.
      responses:
        '200':
          description: What the audit log tells of.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MembershipList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/clients:
    get:
      operationId: listClients
      summary: List the clients, with their credentials and identities
      description: Needs the rights `review` and `monitor`.
      responses:
        '200':
          description: By name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ClientList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/events:
    get:
      operationId: watchRequests
      summary: Follow changes of the open requests
      description: Sends the event `requests` at once and after each change. Its data only tells one state from another.
      parameters:
        - $ref: '#/components/parameters/Seconds'
      responses:
        '200':
          description: Server-sent events.
          content:
            text/event-stream: {}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/policy/explain:
    post:
      operationId: explain
      summary: Ask what the policy would say to a call
      description: Needs the right to that operation. Nothing is done.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ExplainInput'}
      responses:
        '200':
          description: The decision.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Explanation'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/policy:
    get:
      operationId: getPolicy
      summary: Get the policy in force
      description: Needs the right `review`.
      responses:
        '200':
          description: Its exact text.
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/issuers/{name}/tokens:
    post:
      operationId: issueJwt
      summary: Get a signed JWT
      description: The issuer must be among the client's.
      parameters:
        - $ref: '#/components/parameters/Name'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JwtInput'}
      responses:
        '200':
          description: The JWT.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Jwt'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/issuers/{name}/verify:
    post:
      operationId: verifyJwt
      summary: Verify a JWT, including an old HS256 one
      description: Needs the right `introspect`.
      parameters:
        - $ref: '#/components/parameters/Name'
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/JwtCheckInput'}
      responses:
        '200':
          description: The verdict, also for an invalid token.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/JwtCheck'}
        default: {$ref: '#/components/responses/Problem'}
  /crl/{file}:
    get:
      operationId: getRevocationList
      summary: Get a CA's newest revocation list
      security: []
      parameters:
        - name: file
          in: path
          required: true
          description: The list's id and `.crl`, as `ferrohsm cert crl` prints it.
          schema: {type: string, pattern: '^[0-9a-f]{40}\.crl$'}
      responses:
        '200':
          description: The list in DER.
          content:
            application/pkix-crl:
              schema: {type: string, format: binary}
        '304':
          description: Unchanged since the ETag in If-None-Match.
        default: {$ref: '#/components/responses/Problem'}
  /issuers/{name}/jwks.json:
    get:
      operationId: getKeySet
      summary: Get an issuer's public keys
      security: []
      parameters:
        - $ref: '#/components/parameters/Name'
      responses:
        '200':
          description: The active, next and retired keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeySet'}
        '304':
          description: Unchanged since the ETag in If-None-Match.
        default: {$ref: '#/components/responses/Problem'}
  /issuers/{name}/.well-known/openid-configuration:
    get:
      operationId: discover
      summary: Get an issuer's discovery document
      security: []
      parameters:
        - $ref: '#/components/parameters/Name'
      responses:
        '200':
          description: The document.
          content:
            application/json:
              schema: {type: object}
        '304':
          description: Unchanged since the ETag in If-None-Match.
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/audit/events:
    get:
      operationId: listEvents
      summary: Search the token's audit log as sentences
      description: Needs the right `audit`. The records of a request or a lease are one event.
      parameters:
        - $ref: '#/components/parameters/EventKey'
        - $ref: '#/components/parameters/EventPerson'
        - $ref: '#/components/parameters/EventRequest'
        - $ref: '#/components/parameters/EventOutcome'
        - $ref: '#/components/parameters/EventKind'
        - $ref: '#/components/parameters/EventSince'
        - $ref: '#/components/parameters/EventUntil'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
      responses:
        '200':
          description: A page of events, newest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/audit/report:
    get:
      operationId: reportEvents
      summary: Export all events that match
      description: Needs the right `audit`. A report cannot be verified.
      parameters:
        - $ref: '#/components/parameters/EventKey'
        - $ref: '#/components/parameters/EventPerson'
        - $ref: '#/components/parameters/EventRequest'
        - $ref: '#/components/parameters/EventOutcome'
        - $ref: '#/components/parameters/EventKind'
        - $ref: '#/components/parameters/EventSince'
        - $ref: '#/components/parameters/EventUntil'
        - {name: format, in: query, schema: {type: string, enum: [csv, jsonl], default: csv}}
        - {name: zone, in: query, schema: {type: string, default: UTC}, description: Such as Europe/Berlin.}
      responses:
        '200':
          description: A line for each event, oldest first.
          content:
            text/csv:
              schema: {type: string}
            application/jsonl:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/cosign:
    post:
      operationId: cosign
      summary: Answer a question from the front of a shared key
      description: Needs the right `cosign`. Only a FerroHSM calls this; docs/spec/cosigners.md defines the messages.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The co-signer's answer.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/keys/{label}/members:
    get:
      operationId: getMembers
      summary: Ask the co-signers of a shared key how they are
      description: It is about the newest version, and waits up to `cosigner.timeout` for them.
      parameters:
        - $ref: '#/components/parameters/Label'
      responses:
        '200':
          description: The members. For any other key, `shared` is false.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Members'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/webhooks:
    get:
      operationId: listWebhooks
      summary: List the webhooks, and whether their messages arrive
      description: Needs the right `monitor`.
      responses:
        '200':
          description: All webhooks of the token.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WebhookList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/audit/records:
    get:
      operationId: listRecords
      summary: Search the token's audit records
      description: Needs the right `audit`.
      parameters:
        - $ref: '#/components/parameters/Since'
        - $ref: '#/components/parameters/Operation'
        - $ref: '#/components/parameters/Person'
        - $ref: '#/components/parameters/KeyId'
        - $ref: '#/components/parameters/Search'
        - $ref: '#/components/parameters/Cursor'
        - $ref: '#/components/parameters/Limit'
      responses:
        '200':
          description: A page of records, newest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RecordList'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/audit/records/{seq}/proof:
    get:
      operationId: prove
      summary: Prove that a record is in the log
      description: Needs the right `audit`. Reads the whole log, apart from its archives.
      parameters:
        - $ref: '#/components/parameters/Seq'
      responses:
        '200':
          description: A file for `ferrohsm audit prove --check`.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/audit/checkpoint:
    get:
      operationId: getCheckpoint
      summary: Get the newest signed checkpoint
      description: Needs the right `audit`.
      responses:
        '200':
          description: The checkpoint and the log's public keys.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Checkpoint'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/audit/export:
    get:
      operationId: exportLog
      summary: Export the log
      description: Needs the right `audit`, or `audit-all` if the store has had other tokens.
      responses:
        '200':
          description: A file for `ferrohsm audit verify --file`.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/backups:
    post:
      operationId: createBackup
      summary: Make a backup of the whole store
      description: Needs the right `backup`. A second call of the same client ends a download that is still running.
      responses:
        '200':
          description: A file for `ferrohsm backup verify` and `restore`, which only the store's seals open.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        '202':
          description: A policy asks for approval. Repeat the call once the request is approved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WaitingBackup'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/self-check:
    get:
      operationId: getSelfCheck
      summary: Get a self-check that is less than an hour old
      description: Needs the right `monitor`.
      responses:
        '200':
          description: The results, also if a check has failed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SelfCheck'}
        default: {$ref: '#/components/responses/Problem'}
    post:
      operationId: runSelfCheck
      summary: Run the self-check, at most once a minute
      description: Needs the right `monitor`.
      responses:
        '200':
          description: The results, also if a check has failed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SelfCheck'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/status:
    get:
      operationId: getStatus
      summary: Show the token's figures and issuers
      description: Needs the right `monitor`.
      responses:
        '200':
          description: The status.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Status'}
        default: {$ref: '#/components/responses/Problem'}
  /api/v1/system:
    get:
      operationId: getSystem
      summary: Show what is wrong and what to type, with the version, the seals and the last backup
      description: Needs the right `monitor`.
      responses:
        '200':
          description: The state of the service and its store.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/System'}
        default: {$ref: '#/components/responses/Problem'}
  /metrics:
    get:
      operationId: getMetrics
      summary: Get metrics for Prometheus
      description: Needs the right `monitor`.
      responses:
        '200':
          description: The metrics.
          content:
            text/plain:
              schema: {type: string}
        default: {$ref: '#/components/responses/Problem'}
  /health/live:
    get:
      operationId: live
      summary: Check that the process answers
      security: []
      responses:
        '200':
          description: It does.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        default: {$ref: '#/components/responses/Problem'}
  /health/ready:
    get:
      operationId: ready
      summary: Check that keys can be used
      security: []
      responses:
        '200':
          description: They can; otherwise the answer is 503.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        default: {$ref: '#/components/responses/Problem'}
components:
  securitySchemes:
    apiToken: {type: http, scheme: bearer, description: 'From `ferrohsm client token`, or a JWT that `ferrohsm client jwt` has admitted, or the secret of a person''s sign-in.'}
    invitation: {type: http, scheme: bearer, description: The last part of an invitation's link.}
  parameters:
    Label: {name: label, in: path, required: true, schema: {type: string}, example: demo, description: 'The label, or ~ and its base64url.'}
    Name: {name: name, in: path, required: true, schema: {type: string}, example: login}
    Id: {name: id, in: path, required: true, schema: {type: string, format: uuid}}
    Version: {name: version, in: query, schema: {type: integer, minimum: 1, maximum: 2147483647}, description: The default is the newest.}
    VersionId: {name: id, in: query, schema: {type: string, format: uuid}, description: 'The id of the version. The answer is 412 if the key has none with this id, or if it has another number.'}
    UploadId: {name: id, in: query, schema: {type: string, format: uuid}, description: The id of the version. For a binary body only.}
    IdFilter: {name: id, in: query, schema: {type: string, format: uuid}, description: 'Finds the key that has a version with this id, whatever its label is by now.'}
    DestroyedVersion: {name: version, in: query, required: true, schema: {type: integer, minimum: 1, maximum: 2147483647}}
    Format: {name: format, in: query, schema: {type: string, enum: [pem, jwk], default: pem}}
    Search: {name: search, in: query, schema: {type: string}, description: Text that an item must contain.}
    Cursor: {name: cursor, in: query, schema: {type: string, pattern: '^[0-9]{1,18}$'}, description: The `next` of the previous page.}
    Limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
    ShortLimit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 50, default: 25}}
    Seq: {name: seq, in: path, required: true, schema: {type: integer, format: int64, minimum: 0}, example: 5}
    Seconds: {name: seconds, in: query, schema: {type: integer, minimum: 0, maximum: 60, default: 60}, description: When the stream ends.}
    Prefer: {name: Prefer, in: header, schema: {type: string}, description: 'With wait=N, waits up to N seconds (at most 60) for the approval.'}
    IdempotencyKey: {name: Idempotency-Key, in: header, schema: {type: string, minLength: 1, maxLength: 255}, description: 'A random value, with which a repeated change or approved call takes effect only once.'}
    IfMatch: {name: If-Match, in: header, schema: {type: string}, description: The answer is 412 unless the key still has this ETag.}
    RequiredIfMatch: {name: If-Match, in: header, required: true, schema: {type: string}, description: "The key's ETag, or *."}
    LabelFilter: {name: label, in: query, schema: {type: string}, description: 'A label, in which * matches any characters.'}
    TypeFilter: {name: type, in: query, schema: {type: string}, description: 'A type, such as aes:256 or rsa*.'}
    TagFilter: {name: tag, in: query, schema: {type: string}}
    State: {name: state, in: query, schema: {type: string, enum: [pending, approved]}}
    Since: {name: since, in: query, schema: {type: string, format: date-time}, description: The search ends at the first record before this time.}
    Operation: {name: operation, in: query, schema: {type: string}, description: Such as SIGN.}
    Person: {name: person, in: query, schema: {type: string}, description: 'An approver, a user, or client:NAME.'}
    EventKey: {name: key, in: query, schema: {type: string}, description: 'A label, which finds every key that has had it, or an id.'}
    EventPerson: {name: person, in: query, schema: {type: string}, description: 'Who acted, asked or voted, or owned the client that asked.'}
    EventRequest: {name: request, in: query, schema: {type: string, format: uuid}}
    EventOutcome: {name: outcome, in: query, schema: {type: string, enum: [done, failed, open, denied, expired, cancelled]}}
    EventKind: {name: kind, in: query, schema: {type: string, enum: [uses, changes, requests, logins, system, main]}, description: "`main` is uses, changes, requests and failures, without the routine around them."}
    EventSince: {name: since, in: query, schema: {type: string, format: date-time}}
    EventUntil: {name: until, in: query, schema: {type: string, format: date-time}, description: The first time that is left out.}
    KeyId: {name: key, in: query, schema: {type: string}, description: The id of a key's version.}
    Algorithm: {name: algorithm, in: query, schema: {type: string, enum: [ES256, ES384, ES512, RS256, RS384, RS512, PS256, PS384, PS512, EdDSA, HS256, HS384, HS512, ES256K, ML-DSA-44, ML-DSA-65, ML-DSA-87]}, description: For a binary body only.}
    SignatureFormat: {name: format, in: query, schema: {type: string, enum: [der, raw]}, description: For a binary body only.}
    UploadVersion: {name: version, in: query, schema: {type: integer, minimum: 1, maximum: 2147483647}, description: For a binary body only.}
    Signature: {name: FerroHSM-Signature, in: header, schema: {type: string, format: byte}, description: 'For a binary body only, which needs it.'}
    AssociatedData: {name: FerroHSM-Associated-Data, in: header, schema: {type: string, format: byte}, description: For a binary body only.}
    Purpose: {name: FerroHSM-Purpose, in: header, schema: {type: string}, description: "Tells approvers what the call is for, in at most 200 characters: as UTF-8, or encoded as in RFC 8187."}
  headers:
    Version: {schema: {type: integer}, description: 'With a binary result: the version of the key.'}
    Algorithm: {schema: {type: string}, description: 'With a binary result: the algorithm.'}
  responses:
    Waiting:
      description: The call is waiting for approval. Poll its Location.
      headers:
        Location: {schema: {type: string}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Waiting'}
    Problem:
      description: An error (RFC 9457). After a 4xx, the call has had no effect.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
  schemas:
    Members:
      type: object
      required: [shared]
      properties:
        shared: {type: boolean}
        group: {type: string, description: The fingerprint of the group file.}
        threshold: {type: integer}
        epoch: {type: integer}
        members:
          type: array
          items:
            type: object
            required: [name, status]
            properties:
              name: {type: string}
              status: {type: string, description: '`ready`, or what is in the way.'}
              epoch: {type: integer}
              demandsApproval: {type: boolean}
              detail: {type: string}
    Invitation:
      type: object
      required: [token, person, origin, expires, open, needsKeyFile]
      properties:
        token: {type: string}
        person: {type: string}
        origin: {type: string, description: The only address at which a passkey can be created.}
        expires: {type: string, format: date-time}
        open: {type: boolean, description: Whether the link still takes keys.}
        needsKeyFile: {type: boolean, description: Whether the person will decide requests on which passkeys do not count.}
        passkey: {type: string, enum: [received, confirmed, proposed, enrolled]}
        keyFile: {type: string, enum: [received, confirmed, proposed, enrolled]}
        signIn: {$ref: '#/components/schemas/SignIn'}
    InvitedKeyFile:
      type: object
      additionalProperties: false
      required: [publicKey]
      properties:
        publicKey: {type: string, format: byte, description: The 32 bytes of an Ed25519 public key.}
    InvitedPasskey:
      type: object
      additionalProperties: false
      required: [origin, id, publicKey]
      properties:
        origin: {type: string}
        id: {type: string, format: byte}
        publicKey: {type: string, format: byte, description: A SubjectPublicKeyInfo.}
        synced: {type: boolean, description: The authenticator's flag BE.}
    Standing:
      type: object
      required: [dossier, people]
      properties:
        dossier: {type: string, format: byte}
        people: {type: string, format: byte}
    Challenge:
      type: object
      required: [challenge]
      properties:
        challenge: {type: string, format: byte}
    SignInProof:
      type: object
      additionalProperties: false
      required: [challenge, signature]
      oneOf:
        - required: [publicKey]
        - required: [passkey]
      properties:
        challenge: {type: string, format: byte}
        publicKey: {type: string, format: byte, description: The public key of a key file.}
        passkey: {type: string, format: byte, description: The id of a passkey.}
        authenticatorData: {type: string, format: byte}
        clientData: {type: string, format: byte}
        signature: {type: string, format: byte}
        hint: {type: string, description: "If several tokens have the key: a token's label, or the id of a request."}
    SignIn:
      type: object
      required: [secret, token, person, expires]
      properties:
        secret: {type: string}
        token: {type: string}
        person: {type: string}
        expires: {type: string, format: date-time}
    Problem:
      type: object
      required: [type, title, status, code, reason, detail, retry, effect, instance]
      properties:
        type: {type: string, description: "The path of a page that says what to do."}
        effect: {type: string, enum: [none, unknown], description: "Whether the call has changed anything."}
        fault: {type: string, description: "The token's name for the failure, as in the audit log."}
        title: {type: string}
        status: {type: integer, format: int64, minimum: 0}
        code: {type: string, description: "For programs: see docs/reference/http.md."}
        reason:
          type: string
          description: >-
            The cause, where the code has several; otherwise the code again. For `rejected`: approval-required, approval-denied,
            approval-revoked, approval-expired, approval-withdrawn, approval-superseded, approval-consumed, quota-exceeded,
            policy-denied, no-policy. For `unsuitable`: key-planned, key-suspended, key-retired, key-compromised, key-disabled,
            idempotency-key-reused, unknown-tag. For `precondition-failed`: key-replaced, etag-mismatch. For `conflict`:
            label-taken, key-changed, wrong-state. Later releases can add more.
        request: {type: string, format: uuid, description: "The request for approval that the reason is about."}
        page: {type: string, description: "The link to that request."}
        detail: {type: string, description: "For people: what was wrong, and what to do."}
        retry: {type: boolean, description: "Whether the same call may succeed later."}
        instance: {type: string}
    Identity:
      type: object
      required: [name, token, credential, expires, owners, rights, keys, issuers, subjects]
      properties:
        name: {type: string}
        token: {type: string, description: "The label of the HSM token."}
        credential: {type: string, description: "Its id."}
        expires: {type: string, format: date-time}
        owners: {type: array, items: {type: string}}
        rights: {type: array, items: {type: string}}
        keys: {type: array, items: {type: string}}
        issuers: {type: array, items: {type: string}}
        subjects: {type: array, items: {type: string}}
    NewKey:
      type: object
      additionalProperties: false
      required: [label, type]
      properties:
        label: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$'}
        type: {type: string, example: "ec:P-256", description: "One of ec:P-256, ec:P-384, ec:P-521, ec:secp256k1, ed25519, x25519, ml-dsa:44, ml-dsa:65, ml-dsa:87, ml-kem:512, ml-kem:768, ml-kem:1024, rsa:2048, rsa:3072, rsa:4096, aes:128, aes:192, aes:256, hmac:256 to hmac:4096 in steps of 8. Case, colons, dashes, underscores and spaces are ignored, and other common names, such as prime256v1, work too. The answer is 400 for an unknown name."}
        usage:
          description: "One use, or a list. RSA keys sign (the default), encrypt or unwrap; EC keys sign or derive; AES keys encrypt or unwrap. The other types have no choice."
          oneOf:
            - {type: string, enum: [sign, verify, encrypt, decrypt, wrap, unwrap, derive, encapsulate, decapsulate]}
            - {type: array, minItems: 1, items: {type: string, enum: [sign, verify, encrypt, decrypt, wrap, unwrap, derive, encapsulate, decapsulate]}}
        tags: {type: array, items: {type: string, pattern: '^[a-z0-9][a-z0-9._-]{0,63}$'}, description: "Policy tags. Under a policy, a rule must name each."}
    KeyEdit:
      type: object
      additionalProperties: false
      minProperties: 1
      properties:
        label: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$'}
        tags: {type: array, items: {type: string, pattern: '^[a-z0-9][a-z0-9._-]{0,63}$'}, description: "Replaces all policy tags."}
    CsrInput:
      type: object
      additionalProperties: false
      required: [subject]
      properties:
        subject: {type: string, description: "As in RFC 4514, such as CN=example.org,O=Example."}
        dnsNames: {type: array, items: {type: string}}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    Key:
      type: object
      required: [label, type, etag, usage, tags, versions]
      properties:
        etag: {type: string, description: "For If-Match."}
        label: {type: string}
        type: {type: string}
        usage: {type: array, items: {type: string}, description: "Any of sign, encrypt, unwrap, derive and decapsulate. Each includes its counterpart."}
        tags: {type: array, items: {type: string}}
        versions: {type: array, items: {$ref: '#/components/schemas/KeyVersion'}, description: "Oldest first."}
        derivation: {type: string, enum: [context, convergent], description: "The key works only through Vault's transit API. Only getKey has this field and the next two."}
        autoRotateSeconds: {type: integer, format: int64, description: "Vault's auto_rotate_period."}
        autoRotatePaused: {type: string, description: "Why the period has no effect at present."}
    KeyVersion:
      type: object
      required: [version, id, state]
      properties:
        state: {type: string, description: "Such as active or retired: see docs/use/keys.md."}
        version: {type: integer, format: int64, minimum: 0}
        id: {type: string, format: uuid, description: "The object that audit records name."}
        disabled: {type: boolean, description: "The version is below Vault's min_decryption_version, so it cannot be used. Only getKey has this field."}
        created: {type: string, format: date-time}
    KeyList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Key'}}
        next: {type: string, description: "The cursor of the next page. A page can be empty and still have one."}
    SignInput:
      oneOf: [{required: [data]}, {required: [digest]}, {required: [mu]}]
      type: object
      additionalProperties: false
      properties:
        data: {type: string, format: byte, description: "Send exactly one of this, digest and mu."}
        digest: {type: string, format: byte, description: "The hash of the data, for ECDSA and RSA."}
        mu: {type: string, format: byte, description: "The external mu of the data, for ML-DSA. The answer is 422 unless it has 64 bytes."}
        algorithm: {type: string, enum: [ES256, ES384, ES512, RS256, RS384, RS512, PS256, PS384, PS512, EdDSA, HS256, HS384, HS512, ES256K, ML-DSA-44, ML-DSA-65, ML-DSA-87], description: "The default follows from the key."}
        format: {type: string, enum: [der, raw], description: "Of an ECDSA signature: der (the default) for OpenSSL, raw for JWS."}
        version: {type: integer, format: int64, minimum: 0, maximum: 2147483647, description: "The default, 0, is the newest."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    VerifyInput:
      oneOf: [{required: [data]}, {required: [digest]}, {required: [mu]}]
      type: object
      additionalProperties: false
      required: [signature]
      properties:
        signature: {type: string, format: byte}
        data: {type: string, format: byte, description: "Send exactly one of this, digest and mu."}
        digest: {type: string, format: byte, description: "The hash of the data, for ECDSA and RSA."}
        mu: {type: string, format: byte, description: "The external mu of the data, for ML-DSA. The answer is 422 unless it has 64 bytes."}
        algorithm: {type: string, enum: [ES256, ES384, ES512, RS256, RS384, RS512, PS256, PS384, PS512, EdDSA, HS256, HS384, HS512, ES256K, ML-DSA-44, ML-DSA-65, ML-DSA-87], description: "The default follows from the key."}
        format: {type: string, enum: [der, raw], description: "Of an ECDSA signature: der (the default) for OpenSSL, raw for JWS."}
        version: {type: integer, format: int64, minimum: 0, maximum: 2147483647, description: "The default, 0, is the newest."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    EncryptInput:
      type: object
      additionalProperties: false
      required: [plaintext]
      properties:
        plaintext: {type: string, format: byte}
        associatedData: {type: string, format: byte, description: "Needed again to decrypt. For RSA, the OAEP label."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    DecryptInput:
      type: object
      additionalProperties: false
      required: [ciphertext]
      properties:
        ciphertext: {type: string, pattern: '^(fhsm|vault):v[1-9][0-9]{0,8}:([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$', description: "Exactly as it was returned."}
        associatedData: {type: string, format: byte}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    Result:
      type: object
      required: [version, algorithm]
      properties:
        version: {type: integer, format: int64, minimum: 0}
        algorithm: {type: string}
        signature: {type: string, format: byte}
        signatures: {type: array, items: {type: string, format: byte}, description: "The content of each file's signature file, in the order of the call."}
        certificate: {type: string, description: "An OpenPGP certificate in ASCII armor."}
        valid: {type: boolean}
        wrapped: {type: string, format: byte}
        secret: {type: string, format: byte, description: "The shared secret itself. Pass it through a key derivation function."}
        ciphertext: {type: string, description: "fhsm:vVERSION:BASE64. For AES-GCM, the bytes are the nonce (12), the ciphertext and the tag (16)."}
        plaintext: {type: string, format: byte}
    Waiting:
      type: object
      required: [request, result, page]
      properties:
        request: {type: string, format: uuid}
        result: {type: string, description: "The path to poll."}
        page: {type: string, description: "The link for approvers."}
    Request:
      type: object
      required: [id, state, operation, key, mechanism, requester, description, purpose, quorum, uses, opened, until, reason, digest, votes, allowsPasskeys, passkeys]
      properties:
        id: {type: string, format: uuid}
        state: {type: string, enum: [pending, approved, consumed, denied, expired, revoked, superseded]}
        operation: {type: string}
        key: {type: string}
        tags: {type: array, items: {type: string}, description: "The key's policy tags."}
        mechanism: {type: string}
        requester: {type: string}
        description: {type: string}
        purpose: {type: string, description: "The requester's own words."}
        quorum: {type: string}
        uses: {type: integer, format: int64, minimum: 0}
        opened: {type: string, format: date-time}
        until: {type: string, format: date-time}
        reason: {type: string}
        digest: {type: string, description: "What votes sign, in hexadecimal."}
        dataDigest: {type: string, description: "See docs/spec/approval.md. This is not what sha256sum prints."}
        checksum: {type: string, description: "For one ordinary signature, the digest that the caller has sent, or the SHA-256 of its data, in hexadecimal."}
        publicKeySha256: {type: string, description: "The SHA-256 of the key's SubjectPublicKeyInfo, in hexadecimal. Only a request about one private key has it."}
        job: {$ref: '#/components/schemas/Job'}
        votes: {type: array, items: {$ref: '#/components/schemas/Vote'}}
        allowsPasskeys: {type: boolean}
        passkeys: {type: array, items: {$ref: '#/components/schemas/Passkey'}, description: "Those that can vote. Empty in lists."}
    Job:
      type: object
      description: "The CI job that opened a request, from its verified JWT. Unusual characters are percent-encoded."
      required: [summary, repository]
      properties:
        summary: {type: string, description: "For example: acme/app, tag v1.2.0, run 812, attempt 2."}
        repository: {type: string}
        branch: {type: string}
        tag: {type: string}
        ref: {type: string, description: "If it is neither a branch nor a tag."}
        commit: {type: string}
        workflow: {type: string}
        environment: {type: string}
        run: {type: string, description: "GitHub's run, or GitLab's pipeline."}
        attempt: {type: string, description: "Only from GitHub."}
        job: {type: string, description: "Only from GitLab."}
        actor: {type: string, description: "Who started the run."}
        url: {type: string, description: "The run's page. It begins with https://."}
    RequestList:
      type: object
      required: [items]
      properties:
        next: {type: string, description: "The cursor of the next page."}
        matching: {type: integer, description: "The number of requests on all pages."}
        pending: {type: integer, description: "The number of undecided requests, whatever the filter."}
        items: {type: array, items: {$ref: '#/components/schemas/Request'}}
    Approval:
      allOf:
        - $ref: '#/components/schemas/Request'
        - type: object
          required: [headline, askedBy, missing, role, usableFor, difference]
          properties:
            headline: {type: string}
            askedBy: {type: string}
            origin: {type: string, description: "The job that asks, as the service has checked it."}
            missing: {type: string, description: "Whose approval is still needed."}
            role: {type: string, enum: [requester, approver, voted, onlooker], description: "What the caller has to do with it."}
            usableFor: {type: integer, description: "For how many seconds an approval can be used."}
            difference: {type: array, items: {$ref: '#/components/schemas/DifferenceLine'}, description: "Empty in lists."}
            unreadable: {type: string, description: "Why the difference cannot be shown."}
    ApprovalList:
      type: object
      required: [items, mine, others]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Approval'}}
        next: {type: string, description: "The cursor of the next page."}
        mine: {type: integer, description: "The length of that queue, whatever the filter."}
        others: {type: integer}
    DifferenceLine:
      type: object
      required: [sign, item, text]
      properties:
        sign: {type: string, enum: [added, removed, changed, kept]}
        item: {type: string}
        text: {type: string}
    Rule:
      type: object
      required: [name, effect, sentence, terms]
      properties:
        name: {type: string}
        effect: {type: string, enum: [allow, approval, deny, lifecycle]}
        sentence: {type: string}
        terms: {type: array, items: {type: string}}
    PolicyRules:
      type: object
      required: [rules]
      properties:
        rules: {type: array, items: {$ref: '#/components/schemas/Rule'}}
        version: {type: integer}
        text: {type: string}
        digest: {type: string}
        warnings: {type: array, items: {type: string}}
    ChangeList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Change'}}
    Change:
      type: object
      required: [time, askedBy, approvedBy, difference]
      properties:
        time: {type: string, format: date-time}
        request: {type: string, format: uuid}
        askedBy: {type: string}
        approvedBy: {type: array, items: {type: string}}
        difference: {type: array, items: {$ref: '#/components/schemas/DifferenceLine'}}
    Roster:
      type: object
      required: [people, groups]
      properties:
        people: {type: array, items: {$ref: '#/components/schemas/Approver'}}
        groups: {type: array, items: {$ref: '#/components/schemas/Group'}}
    Approver:
      type: object
      required: [name, keys, accounts, allow, essential]
      properties:
        name: {type: string}
        keys: {type: array, items: {$ref: '#/components/schemas/VotingKey'}}
        accounts: {type: array, items: {type: string}}
        allow: {type: array, items: {type: string}}
        essential: {type: boolean, description: "Whether some quorum cannot be met without this person."}
    VotingKey:
      type: object
      required: [name, fingerprint, groups]
      properties:
        name: {type: string}
        fingerprint: {type: string}
        origin: {type: string, description: "Only a passkey has one."}
        groups: {type: array, items: {type: string}}
    Group:
      type: object
      required: [name, members, needed, spare]
      properties:
        name: {type: string}
        members: {type: array, items: {type: string}}
        needed: {type: integer, description: "The most that any quorum needs."}
        spare: {type: integer, description: "How many more than that can vote."}
    MembershipList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Membership'}}
        knownSince: {type: string, format: date-time, description: "Where the log begins, if it has been pruned or restored."}
    Membership:
      type: object
      required: [person, key, groups]
      properties:
        person: {type: string}
        key: {type: string}
        groups: {type: array, items: {type: string}}
        from: {type: string, format: date-time, description: "Absent if it began before the log does."}
        until: {type: string, format: date-time}
    ClientList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Client'}}
    Client:
      type: object
      required: [name, owners, rights, keys, issuers, subjects, credentials, identities]
      properties:
        name: {type: string}
        owners: {type: array, items: {type: string}}
        rights: {type: array, items: {type: string}}
        keys: {type: array, items: {type: string}}
        issuers: {type: array, items: {type: string}}
        subjects: {type: array, items: {type: string}}
        credentials: {type: array, items: {$ref: '#/components/schemas/ClientCredential'}}
        identities: {type: array, items: {$ref: '#/components/schemas/ClientIdentity'}, description: "Those for which this service has a file."}
    ClientCredential:
      type: object
      required: [id, kind, expires]
      properties:
        id: {type: string}
        kind: {type: string, enum: [token, certificate, remote], description: "A JWT uses the second kind too. The third is for PKCS#11 and Java over the network."}
        kmipCertificate: {type: string, description: "The SHA-256 of its certificate, if it is for KMIP."}
        expires: {type: string, format: date-time}
        account: {type: string}
    ClientIdentity:
      type: object
      required: [type, subject, credential]
      properties:
        type: {type: string, enum: [jwt, certificate]}
        subject: {type: string}
        credential: {type: string}
        issuer: {type: string}
        audience: {type: string}
    System:
      type: object
      required: [version, seals, findings]
      properties:
        version: {type: string}
        seals: {type: array, items: {$ref: '#/components/schemas/Seal'}}
        lastBackup: {type: string, format: date-time, description: "The newest state that a backup file or a place of backup.to has."}
        certificateExpires: {type: string, format: date-time, description: "The earliest end in the TLS chain."}
        findings: {type: array, items: {$ref: '#/components/schemas/Finding'}}
        protection: {$ref: '#/components/schemas/Protection'}
    Protection:
      type: object
      description: Whether the keys under the token's quorum are as safe as the threat model assumes.
      required: [verdicts, binding, rehearsal, remarks]
      properties:
        verdicts: {type: array, items: {$ref: '#/components/schemas/KeyVerdict'}}
        binding: {type: boolean, description: "Whether a key that is not protected is an error, and not just a warning."}
        rehearsal: {type: boolean, description: "Whether this is a scratch store."}
        remarks: {type: array, items: {type: string}}
    KeyVerdict:
      type: object
      required: [keys, verdict, gaps]
      properties:
        keys: {type: string, description: "Which keys, in words."}
        verdict: {type: string, enum: [protected, kept, not-protected, not-checked]}
        gaps: {type: array, items: {$ref: '#/components/schemas/Gap'}}
    Gap:
      type: object
      required: [condition, problem, remedy]
      properties:
        condition: {type: string}
        problem: {type: string}
        remedy: {type: string}
    Seal:
      type: object
      required: [name, type]
      properties:
        name: {type: string}
        type: {type: string}
        threshold: {type: integer}
        shares: {type: integer}
    Finding:
      type: object
      required: [urgent, text, command]
      properties:
        urgent: {type: boolean, description: "Whether something has already stopped working."}
        text: {type: string}
        command: {type: string}
        kind: {type: string, description: "One of those in docs/reference/findings.md."}
        subject: {type: string, description: "Which one of its kind it is about; can be empty."}
        advice: {type: string, description: "What to do, in words; can be empty."}
        due: {type: string, format: date-time, description: "When its subject ends, or has ended."}
    KeyOverview:
      type: object
      required: [rules, arrivals]
      properties:
        rules: {type: array, items: {$ref: '#/components/schemas/Rule'}}
        lastUse: {$ref: '#/components/schemas/KeyUse'}
        held: {$ref: '#/components/schemas/HeldKey'}
        arrivals: {type: array, items: {$ref: '#/components/schemas/Arrival'}, description: "When the token got the versions that have no `created`."}
    HeldKey:
      type: object
      description: The key is held for a KMIP client, which can fetch its value.
      required: [client]
      properties:
        client: {type: string}
        lastFetch: {type: string, format: date-time}
        fetchedWith: {type: string, description: "The id of the client's credential."}
    KeyUse:
      type: object
      required: [time, operation, counted]
      properties:
        counted: {type: boolean, description: "False while its lease is open, so that it may still turn out to have failed."}
        time: {type: string, format: date-time}
        operation: {type: string}
        by: {type: string}
    Arrival:
      type: object
      required: [id, time]
      properties:
        id: {type: string, format: uuid}
        time: {type: string, format: date-time}
    SuspendInput:
      type: object
      additionalProperties: false
      properties:
        reason: {type: string, maxLength: 200, description: "For the audit log."}
    Vote:
      type: object
      required: [approver, verdict, time, file]
      properties:
        approver: {type: string}
        verdict: {type: string, enum: [approve, deny, revoke]}
        time: {type: string, format: date-time, description: "By the approver's clock."}
        file: {type: string, description: "The signed vote, which anybody can verify."}
        comment: {type: string, description: "Absent in lists."}
    Passkey:
      type: object
      required: [person, origin, id]
      properties:
        person: {type: string}
        origin: {type: string}
        id: {type: string, format: byte}
    PasskeyVote:
      type: object
      additionalProperties: false
      required: [verdict, time, passkey, authenticatorData, clientData, signature]
      properties:
        verdict: {type: string, enum: [approve, deny, revoke]}
        time: {type: integer, format: int64, minimum: 0, maximum: 999999999999999, description: "Milliseconds since 1970."}
        passkey: {type: string, format: byte}
        authenticatorData: {type: string, format: byte}
        clientData: {type: string, format: byte}
        signature: {type: string, format: byte}
        comment: {type: string, maxLength: 200, description: "One line. It is a part of the challenge."}
    JwtInput:
      type: object
      additionalProperties: false
      properties:
        subject: {type: string, description: "The default is the client's name."}
        audience: {type: string, description: "The default is the issuer's first."}
        lifetime: {type: integer, format: int64, minimum: 1, maximum: 31622400, description: "In seconds. The default is 300."}
        claims: {type: object, description: "Further claims, other than iss, sub, aud, exp, nbf, iat, jti and client_id."}
        key: {type: string, enum: [active, next], description: "Use next to test a verifier before a rotation."}
    Jwt:
      type: object
      required: [token, kid, expiresIn]
      properties:
        token: {type: string}
        kid: {type: string}
        expiresIn: {type: integer, format: int64, minimum: 0}
    Jwk:
      type: object
      required: [kty, kid]
      properties:
        kty: {type: string}
        kid: {type: string}
    KeySet:
      type: object
      required: [keys]
      properties:
        keys: {type: array, items: {$ref: '#/components/schemas/Jwk'}}
    Record:
      type: object
      required: [seq, time, operation, result, actor, details]
      properties:
        seq: {type: integer, format: int64, minimum: 0}
        time: {type: string, format: date-time}
        operation: {type: string}
        result: {type: string}
        actor: {type: string}
        details: {type: object}
    Phrase:
      type: object
      required: [kind, text]
      properties:
        kind: {type: string, enum: [words, name, quoted]}
        text: {type: string}
    Event:
      type: object
      required: [seq, time, sentence, phrases, outcome, action, actor, key, approvers, times, records]
      properties:
        seq: {type: integer, format: int64, minimum: 0, description: The number of its main record.}
        time: {type: string, format: date-time}
        sentence: {type: string, description: For people. Its wording can change.}
        phrases:
          type: array
          description: The sentence in parts. Only those of the kind `words` are the service's own.
          items: {$ref: '#/components/schemas/Phrase'}
        summary:
          type: array
          description: The same for a list, without digests and with long quotes cut.
          items: {$ref: '#/components/schemas/Phrase'}
        outcome: {type: string, enum: [done, failed, open, denied, expired, cancelled]}
        action: {type: string}
        actor: {type: string}
        key: {type: string}
        approvers: {type: array, items: {type: string}}
        request: {type: string, format: uuid}
        times: {type: integer, format: int64, minimum: 0, description: 0 for a lease that has no count yet.}
        records: {type: array, items: {$ref: '#/components/schemas/Record'}}
    EventList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Event'}}
        next: {type: string, description: "The cursor of the next page. A page can be empty and still have one."}
        gap:
          type: object
          description: The period begins before the first record in the store.
          required: [until, reason, source]
          properties:
            until: {type: string, format: date-time}
            reason: {type: string, enum: [archived, restored]}
            source: {type: string, description: "The newest archive's name, or the old log's id."}
    WebhookList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            required: [name, format, host, waiting, dropped]
            properties:
              name: {type: string}
              format: {type: string, enum: [json, slack, teams, mattermost]}
              host: {type: string}
              lastSuccess: {type: string, format: date-time}
              failingSince: {type: string, format: date-time}
              problem: {type: string}
              waiting: {type: integer, minimum: 0, maximum: 1000}
              waitingSince: {type: string, format: date-time}
              dropped: {type: integer, format: int64, minimum: 0}
    RecordList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Record'}}
        next: {type: string, description: "The cursor of the next page. A page can be empty and still have one."}
    Status:
      type: object
      required: [auditRecords, checkpointRecords, anchors, pendingRequests, issuers]
      properties:
        auditRecords: {type: integer, format: int64, minimum: 0}
        checkpointRecords: {type: integer, format: int64, minimum: 0}
        anchors: {type: array, items: {$ref: '#/components/schemas/Anchor'}}
        pendingRequests: {type: integer, format: int64, minimum: 0}
        issuers: {type: array, items: {$ref: '#/components/schemas/Issuer'}}
    Issuer:
      type: object
      required: [name, url, algorithm, keys]
      properties:
        name: {type: string}
        url: {type: string}
        algorithm: {type: string}
        keys: {type: array, items: {$ref: '#/components/schemas/IssuerKey'}}
    IssuerKey:
      type: object
      required: [kid, state, until]
      properties:
        kid: {type: string}
        state: {type: string, enum: [next, active, retired, legacy]}
        until: {type: string, format: date-time}
    WrapInput:
      type: object
      additionalProperties: false
      required: [key]
      properties:
        key: {type: string, description: "The label of an extractable key."}
        algorithm: {type: string, enum: [AES-KWP, RSA-OAEP-256, RSA-AES-KWP], description: "The default is AES-KWP or RSA-OAEP-256, by the key. Only RSA-AES-KWP lets an RSA key carry a private key."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    UnwrapInput:
      type: object
      additionalProperties: false
      required: [wrapped, label, type]
      properties:
        wrapped: {type: string, format: byte}
        version: {type: integer, minimum: 1, maximum: 2147483647, description: "The version that wrapped it. The default is the newest."}
        label: {type: string, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$'}
        type: {type: string, example: aes, description: "One of aes, hmac, rsa, ec, ed25519, x25519, ml-dsa, ml-kem, or a full name such as aes:256, which the key must then match. Case is ignored, and a full name is read as for a new key. The answer is 400 for an unknown name."}
        usage: {type: string, enum: [sign, verify, encrypt, decrypt, derive, encapsulate, decapsulate], description: "The default is that of a generated key of the type."}
        algorithm: {type: string, enum: [AES-KWP, RSA-OAEP-256, RSA-AES-KWP], description: "The default is AES-KWP or RSA-OAEP-256, by the key. Only RSA-AES-KWP lets an RSA key carry a private key."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    SignFilesInput:
      type: object
      additionalProperties: false
      required: [files]
      properties:
        format: {type: string, enum: [bare, openpgp, openpgp-binary, openpgp-clear, authenticode, jar], default: bare}
        hash: {type: string, enum: [sha256, sha384, sha512, mu], default: sha256, description: "OpenPGP needs at least sha384 for P-384, and sha512 for P-521. Only ML-DSA takes mu."}
        pss: {type: boolean, description: "RSA-PSS, for bare signatures."}
        files: {type: array, minItems: 1, maxItems: 1000, items: {$ref: '#/components/schemas/FileInput'}}
        version: {type: integer, format: int64, minimum: 0, maximum: 2147483647, description: "The default, 0, is the newest."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    FileInput:
      type: object
      description: A name, and exactly one of the other fields.
      additionalProperties: false
      required: [name]
      minProperties: 2
      maxProperties: 2
      properties:
        name: {type: string, minLength: 1, maxLength: 255, pattern: '^[^\x00-\x1f\x7f-\x9f]+$', description: "At most 255 bytes in UTF-8, without control characters. The answer is 400 if it is longer, or if two files have the same name."}
        digest: {type: string, format: byte, description: "The file's checksum, for a bare signature with an RSA or EC key; or its mu, for ML-DSA."}
        state: {type: string, format: byte, description: "The file's hash before its padding (docs/spec/signed-files.md), for a detached OpenPGP signature."}
        data: {type: string, format: byte, description: "The file itself, for any format and key. At most 2 MiB in one call."}
        claim: {type: string, format: byte, description: "For authenticode and jar, which take nothing else: the digest to sign, and what it was built from (docs/spec/signed-files.md)."}
    OpenPgpInput:
      type: object
      description: Either `userId` or `certificate`. An empty one counts as absent.
      oneOf:
        - {required: [userId], properties: {userId: {type: string, minLength: 1}}}
        - {required: [certificate], properties: {certificate: {type: string, minLength: 1}}}
      additionalProperties: false
      properties:
        userId: {type: string, maxLength: 200, description: "For a new certificate, such as `Example <release@example.org>`. The answer is 400 unless it is one line of visible characters, not blank, with at most 200 UTF-16 code units."}
        certificate: {type: string, description: "An existing certificate in ASCII armor, of which this key is the primary key or a signing subkey."}
        replace: {type: boolean, description: "Lets it change a stored certificate: a `certificate` is merged, and a `userId` revokes the others. Needs the right `edit`."}
        version: {type: integer, format: int64, minimum: 0, maximum: 2147483647, description: "The default, 0, is the newest."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    RequestedFiles:
      type: object
      required: [items]
      properties:
        format: {type: string, enum: [bare, openpgp, openpgp-binary, openpgp-clear, authenticode, jar], description: "For authenticode and jar, each checksum is the digest that is signed, and not that of the file."}
        hash: {type: string, enum: [sha256, sha384, sha512, mu]}
        tr: {type: string, description: "With the hash mu: that of the ML-DSA public key, in hexadecimal."}
        fingerprint: {type: string, description: "That of the OpenPGP certificate."}
        items:
          type: array
          items:
            type: object
            required: [name, checksum]
            properties:
              name: {type: string, description: "The requester's own text."}
              checksum: {type: string, description: "In hexadecimal."}
    DeriveInput:
      type: object
      additionalProperties: false
      required: [publicKey]
      properties:
        publicKey: {type: string, format: byte, description: "The other side's SubjectPublicKeyInfo in DER, on the key's curve."}
        version: {type: integer, format: int64, minimum: 0, maximum: 2147483647, description: "The default, 0, is the newest."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    DecapsulateInput:
      type: object
      additionalProperties: false
      required: [ciphertext]
      properties:
        ciphertext: {type: string, format: byte}
        version: {type: integer, format: int64, minimum: 0, maximum: 2147483647, description: "The default, 0, is the newest."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
    ReleaseInput:
      type: object
      additionalProperties: false
      required: [ciphertext, nonce, recipient, evidence]
      properties:
        ciphertext:
          type: string
          pattern: '^(fhsm|vault):v[1-9][0-9]{0,8}:[\r\n]*(([A-Za-z0-9+/_-][\r\n]*){4})*(([A-Za-z0-9+/_-][\r\n]*){2}(=[\r\n]*=)?|([A-Za-z0-9+/_-][\r\n]*){3}=?)?[\r\n]*$'
          description: As `encrypt` returned it, for at most 190 bytes. Its base64 can have either alphabet, line breaks and no padding.
        associatedData: {type: string, format: byte}
        nonce: {type: string, format: byte}
        recipient: {type: string, format: byte, description: "The SubjectPublicKeyInfo of an RSA key of 2048 to 4096 bits."}
        kind: {type: string, enum: [tpm, nitro-enclave, nitro-tpm], default: tpm}
        evidence: {type: string, format: byte, description: "A TPM's quote or a Nitro document, which covers the nonce, the recipient and the ciphertext."}
        signature: {type: string, format: byte, description: "The signature of a quote, in DER."}
        check: {type: boolean, default: false, description: "The caller only tries its seal, so no approval is asked for."}
    Released:
      type: object
      required: [evidence, simulated, expires, needsApproval]
      properties:
        encrypted: {type: string, format: byte, description: "The secret under the recipient, with RSA-OAEP and SHA-256."}
        evidence: {type: string, description: "The name under which the evidence is enrolled."}
        simulated: {type: boolean, description: "Whether it is from a software TPM, or under another root than AWS's."}
        expires: {type: string, format: date-time, description: "When the credential or the enrolment ends."}
        needsApproval: {type: boolean, description: "Whether `encrypted` is missing, because this is a check and a start needs approval."}
    StateInput:
      type: object
      additionalProperties: false
      required: [action]
      properties:
        action: {type: string, enum: [suspend, resume, retire, trash, restore]}
        version: {type: integer, format: int64, minimum: 1, maximum: 2147483647, description: "Without this and id, the action is for the whole key."}
        id: {type: string, format: uuid, description: "The id of the version. The answer is 412 if the key has none with this id, or if it has another number."}
        reason: {type: string, maxLength: 200, description: "For the audit log."}
    ExplainInput:
      type: object
      additionalProperties: false
      required: [key]
      properties:
        key: {type: string}
        operation: {type: string, enum: [sign, verify, encrypt, decrypt, wrap, unwrap, derive, decapsulate, rotate, destroy], default: sign}
        algorithm: {type: string}
    Explanation:
      type: object
      required: [decision, reason]
      properties:
        decision: {type: string, enum: [allowed, counted, needs-approval, denied]}
        reason: {type: string, description: "Names the rule and its line."}
        quorum: {type: string}
    JwtCheckInput:
      type: object
      additionalProperties: false
      required: [token]
      properties:
        token: {type: string}
        audience: {type: string, description: "The default is the issuer's first."}
    JwtCheck:
      type: object
      required: [valid, verdict]
      properties:
        valid: {type: boolean}
        verdict: {type: string, enum: [valid, malformed, wrong-algorithm, unknown-key, bad-signature, wrong-issuer, wrong-audience, expired, not-yet-valid]}
        kid: {type: string}
        claims: {type: object, description: "Only if the token is valid."}
    Checkpoint:
      type: object
      required: [checkpoint, keys]
      properties:
        checkpoint: {type: string}
        keys: {type: array, items: {type: string}}
    Anchor:
      type: object
      required: [name, up, pending]
      properties:
        name: {type: string}
        up: {type: boolean}
        pending: {type: integer, format: int64, minimum: 0}
    WaitingBackup:
      type: object
      required: [request, page, detail]
      properties:
        request: {type: string, format: uuid}
        page: {type: string}
        detail: {type: string, description: Names the request of each token that has one.}
    SelfCheck:
      type: object
      required: [ok, time, checks]
      properties:
        ok: {type: boolean}
        time: {type: string, format: date-time}
        checks: {type: array, items: {$ref: '#/components/schemas/Check'}}
    Check:
      type: object
      required: [name, ok]
      properties:
        name: {type: string}
        ok: {type: boolean}
        problem: {type: string}
    Health:
      type: object
      required: [status]
      properties:
        status: {type: string}
