# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
groups:
  - name: ferrohsm
    rules:
      - alert: FerroHsmDown
        expr: up{job="ferrohsm"} == 0 or ferrohsm_ready == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The service is down, not ready, or refuses the scraper's token. Check /health/ready and the service's log.
      - alert: FerroHsmErrors
        expr: sum by (instance) (rate(ferrohsm_http_requests_total{status=~"5.."}[5m])) / sum by (instance) (rate(ferrohsm_http_requests_total[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: More than 1% of requests fail with a 5xx. The service's log has the reasons.
      - alert: FerroHsmSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(ferrohsm_http_request_seconds_bucket{route=~".*/(sign|verify|encrypt|decrypt|tokens).*"}[5m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The slowest 1% of operations take over 250 ms. Check the daemon's processors and disk.
      - alert: FerroHsmAuthFailures
        expr: rate(ferrohsm_auth_failures_total[5m]) > 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Callers keep sending invalid credentials. Look for expired ones with `ferrohsm client list --credentials`.
      - alert: FerroHsmRateLimited
        expr: sum by (instance) (rate(ferrohsm_http_requests_total{status="429"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A client keeps exceeding serve.rate, or has too many calls waiting for approval.
      - alert: FerroHsmApprovalWaiting
        expr: ferrohsm_request_oldest_seconds > 4 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A request has waited for over four hours. See `ferrohsm approval list`.
      - alert: FerroHsmCredentialExpiring
        # Short-lived credentials always expire within two weeks. While they are being replaced, which makes the value rise, only the last quarter of their life counts.
        expr: >-
          ferrohsm_credential_expiry_seconds < 14 * 86400 unless (
            changes(ferrohsm_credential_expiry_seconds[2w]) > resets(ferrohsm_credential_expiry_seconds[2w])
            and ferrohsm_credential_expiry_seconds > max_over_time(ferrohsm_credential_expiry_seconds[2w]) / 4)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: In some token, a credential that nothing has replaced has less than two weeks left, or a short-lived one has not been replaced in time. `ferrohsm doctor` names its client.
      - alert: FerroHsmCertificateExpiring
        expr: ferrohsm_certificate_expiry_seconds < 14 * 86400 unless ferrohsm_certificate_expiry_seconds > ferrohsm_certificate_lifetime_seconds / 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A certificate of the TLS chain has less than two weeks and less than a quarter of its life left. Replace tls.crt and tls.key, or see why ACME fails in the service's log.
      - alert: FerroHsmCrlExpiring
        expr: ferrohsm_crl_expiry_seconds < 14 * 86400 unless ferrohsm_crl_expiry_seconds > ferrohsm_crl_lifetime_seconds / 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A revocation list has less than two weeks and less than a quarter of its life left. `ferrohsm doctor` names its CA, and `ferrohsm cert crl` signs the next.
      - alert: FerroHsmCosignerDown
        expr: ferrohsm_cosigner_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A co-signer does not answer, so its shared keys have one spare member fewer. Run `ferrohsm key show` for one of them.
      - alert: FerroHsmKeysInNoBackup
        expr: ferrohsm_unsaved_keys > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Keys are in no backup, and would be lost with the store. Run `ferrohsm doctor`, and set backup.to.
      - alert: FerroHsmBackupPlaceDown
        expr: ferrohsm_backup_place_up == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A place of backup.to cannot be written to. If no other works, no key can be made. Run `ferrohsm doctor`.
      - alert: FerroHsmBackupPlaceBesideStore
        expr: ferrohsm_backup_place_beside_store == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A place of backup.to is on the store's own file system, so one disk failure would destroy both the store and these backups. Add a place on another disk.
      # The second half is for a client that asks before the first scrape, as after a restore.
      - alert: FerroHsmKmipKeyMissing
        expr: >-
          increase(ferrohsm_kmip_unknown_ids_total[1h]) > 0
          or (ferrohsm_kmip_unknown_ids_total > 0 unless ferrohsm_kmip_unknown_ids_total offset 1h)
        labels: {severity: critical}
        annotations:
          summary: A KMIP client has asked for a key that the store lacks. Do not restart it. The service's log has the id, for `ferrohsm key recover`.
      - alert: FerroHsmSealFailed
        expr: ferrohsm_seal_ok == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A seal does not open, so the daemon may stay sealed after a restart. Run `ferrohsm seal status`.
      - alert: FerroHsmSealCredentialExpiring
        expr: ferrohsm_seal_credential_expiry_seconds < 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A seal's credentials expire within two weeks, and nothing renews them. Run `ferrohsm seal status`.
      - alert: FerroHsmKeyNotProtected
        expr: ferrohsm_protection_gap{level="error"} == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A key under a quorum is not protected. `ferrohsm doctor --keys` says why, and what to do.
      - alert: FerroHsmProtectionIncomplete
        expr: ferrohsm_protection_gap{level="warning"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A key in a scratch store is not protected. Run `ferrohsm doctor --keys`.
      - alert: FerroHsmSelfCheckFailed
        expr: ferrohsm_self_check_ok == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The self-check has found damage. GET /api/v1/self-check says what it is.
      - alert: FerroHsmAnchorDown
        expr: ferrohsm_audit_anchor_up == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: An anchor of the audit log cannot be reached. See `ferrohsm audit anchor`.
      - alert: FerroHsmCheckpointLate
        expr: ferrohsm_audit_checkpoint_lag_seconds > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Audit records have had no checkpoint for ten minutes. Run `ferrohsm audit verify`.
      - alert: FerroHsmBackupOld
        expr: ferrohsm_findings{kind="backup"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: No place of backup.to works, and the last backup is over 30 days old or there is none. Run `ferrohsm doctor`.
      - alert: FerroHsmDiskSpace
        expr: ferrohsm_findings{kind="disk-space", level="warning"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The store's volume is running out of space, and no key can be used once it is full. Run `ferrohsm doctor`.
      # These two cover every other kind of finding, also those of later releases and of other tokens.
      - alert: FerroHsmFindingError
        expr: ferrohsm_findings{level="error", kind!="seal"} > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Clients are refused, or keys are in danger. `ferrohsm doctor` explains the finding of this kind.
      - alert: FerroHsmFindingWarning
        expr: ferrohsm_findings{level!="error", kind!~"anchor|backup|credential|disk-space|seal-credential|unsaved-keys"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Something needs attention. `ferrohsm doctor` explains the finding of this kind, and says what to run.
