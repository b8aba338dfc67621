# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Each alert is silent for the first half hour, and fires in the second.
rule_files: [alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="ferrohsm"}', values: 1x30 0x30}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmDown",alertstate="firing",severity="critical",job="ferrohsm"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_http_requests_total{status="200"}', values: 0+100x60}
      - {series: 'ferrohsm_http_requests_total{status="503"}', values: 0x30 0+5x30}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmErrors",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_http_request_seconds_bucket{route="/sign",le="0.1"}', values: 0+100x30 3000x30}
      - {series: 'ferrohsm_http_request_seconds_bucket{route="/sign",le="1.0"}', values: 0+100x61}
      - {series: 'ferrohsm_http_request_seconds_bucket{route="/sign",le="+Inf"}', values: 0+100x61}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmSlow",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_auth_failures_total', values: 0+1x30 30+60x30}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmAuthFailures",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_http_requests_total{status="429"}', values: 0x30 0+5x30}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmRateLimited",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_request_oldest_seconds', values: 12000+60x60}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmApprovalWaiting",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_credential_expiry_seconds', values: 1212000-60x60}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmCredentialExpiring",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_certificate_expiry_seconds', values: 1212000-60x60}
      - {series: 'ferrohsm_certificate_lifetime_seconds', values: 7776000x60}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmCertificateExpiring",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_self_check_ok', values: 1x40 0x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmSelfCheckFailed",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_audit_anchor_up', values: 1x40 0x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmAnchorDown",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_audit_checkpoint_lag_seconds', values: 30x35 60+60x25}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmCheckpointLate",alertstate="firing",severity="warning"}', value: 1}
  # A certificate for 160 hours.
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_certificate_expiry_seconds', values: 146400-60x60}
      - {series: 'ferrohsm_certificate_lifetime_seconds', values: 576000x60}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmCertificateExpiring",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_cosigner_up', values: 1x40 0x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmCosignerDown",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_protection_gap{condition="anchor",level="error"}', values: _x40 1x20}
      - {series: 'ferrohsm_protection_gap{condition="version",level="warning"}', values: _x40 1x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmKeyNotProtected",alertstate="firing",condition="anchor",level="error",severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="FerroHsmProtectionIncomplete",alertstate="firing",condition="version",level="warning",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_seal_ok', values: 1x40 0x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmSealFailed",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_seal_credential_expiry_seconds', values: 1212000-60x60}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmSealCredentialExpiring",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_crl_expiry_seconds{list="a"}', values: 650400-60x60}
      - {series: 'ferrohsm_crl_lifetime_seconds{list="a"}', values: 2592000x60}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmCrlExpiring",alertstate="firing",list="a",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_unsaved_keys', values: 0x40 1x20}
      - {series: 'ferrohsm_backup_place_up{place="1"}', values: 1x40 0x20}
      - {series: 'ferrohsm_backup_place_beside_store{place="2"}', values: 0x40 1x20}
      - {series: 'ferrohsm_kmip_unknown_ids_total{instance="running"}', values: 0x40 1x20}
      - {series: 'ferrohsm_kmip_unknown_ids_total{instance="restored"}', values: _x40 1x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmKeysInNoBackup",alertstate="firing",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="FerroHsmBackupPlaceDown",alertstate="firing",place="1",severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="FerroHsmBackupPlaceBesideStore",alertstate="firing",place="2",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="FerroHsmKmipKeyMissing",alertstate="firing",instance="running",severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="FerroHsmKmipKeyMissing",alertstate="firing",instance="restored",severity="critical"}', value: 1}
  # A token for 40 minutes, which is replaced three times and then no more.
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_credential_expiry_seconds', values: 2400-60x2 2400-60x9 2400-60x9 2400-60x37}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmCredentialExpiring",alertstate="firing",severity="warning"}', value: 1}
  # The alert for a credential lasts past its end.
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_credential_expiry_seconds', values: 600-60x60}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmCredentialExpiring",alertstate="firing",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'ferrohsm_findings{kind="backup",level="warning"}', values: _x40 1x20}
      - {series: 'ferrohsm_findings{kind="disk-space",level="warning"}', values: _x40 1x20}
      - {series: 'ferrohsm_findings{kind="credential",level="warning"}', values: 1x60}
      - {series: 'ferrohsm_findings{kind="credential",level="error"}', values: _x40 1x20}
      - {series: 'ferrohsm_findings{kind="certificate",level="urgent"}', values: _x40 2x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: ALERTS
        eval_time: 60m
        exp_samples:
          - {labels: 'ALERTS{alertname="FerroHsmBackupOld",alertstate="firing",kind="backup",level="warning",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="FerroHsmDiskSpace",alertstate="firing",kind="disk-space",level="warning",severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="FerroHsmFindingError",alertstate="firing",kind="credential",level="error",severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="FerroHsmFindingWarning",alertstate="firing",kind="certificate",level="urgent",severity="warning"}', value: 1}
