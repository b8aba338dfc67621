# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# A program in the namespace shop that signs with the Python SDK. It has no secret: its service account is its credential.
apiVersion: v1
kind: ServiceAccount
metadata: {name: api}
automountServiceAccountToken: false
---
apiVersion: v1
kind: Pod
metadata: {name: sign}
spec:
  serviceAccountName: api
  restartPolicy: Never
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: sign
      # Any image with Python 3.14 or later, after `pip install ./sdk/python`.
      image: localhost/shop:1
      command:
        - python
        - -c
        - |
          from cryptography.hazmat.primitives import hashes
          from cryptography.hazmat.primitives.asymmetric import ec
          import ferrohsm

          with ferrohsm.Client.from_env() as hsm:
              key = hsm.key("shop-login", ferrohsm.ECKey)
              signature = key.sign(b"hello", ec.ECDSA(hashes.SHA256()))
              key.public_key().verify(signature, b"hello", ec.ECDSA(hashes.SHA256()))
          print("The signature is valid.")
      env:
        - {name: FERROHSM_URL, value: "https://hsm.hsm.svc:8443"}
        - {name: FERROHSM_CREDENTIAL_FILE, value: /run/ferrohsm/token}
        - {name: FERROHSM_CA_FILE, value: /run/ferrohsm/ca.crt}
      volumeMounts:
        - {name: ferrohsm, mountPath: /run/ferrohsm}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
  volumes:
    - name: ferrohsm
      projected:
        sources:
          - serviceAccountToken: {path: token, audience: ferrohsm, expirationSeconds: 3600}
          - configMap: {name: hsm-ca}
