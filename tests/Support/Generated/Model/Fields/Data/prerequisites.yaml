# The objects that exist outside Git, by name. A history gets each object whose name one of its manifests contains.
# Both Secrets have the keys of every use, so that a new reference to a Secret needs no new object.
# A value that starts with $ is generated for each run.
first-secret:
  apiVersion: v1
  kind: Secret
  data:
    ca.crt: $first-certificate
    other-ca.crt: $second-certificate
    tls.crt: $first-certificate
    tls.key: $first-private-key
    copy.crt: $first-certificate
    copy.key: $first-private-key
    spare.crt: $first-certificate
    spare.key: $first-private-key
    username: gitopskafka
    password: first-password-for-tests
    other-password: other-password-for-tests
    token: first-token-for-tests
    clientId: gitopskafka
    clientSecret: first-client-secret
    accessKeyId: first-access-key
    secretAccessKey: first-secret-key
    url: https://chat.test/hooks/first
    users: "ada:first-password-for-tests,admin"
    other-users: "grace:other-password-for-tests,write"
    encryption-key: $first-encryption-key
    other-encryption-key: $second-encryption-key
second-secret:
  apiVersion: v1
  kind: Secret
  data:
    ca.crt: $second-certificate
    other-ca.crt: $first-certificate
    tls.crt: $second-certificate
    tls.key: $second-private-key
    copy.crt: $second-certificate
    copy.key: $second-private-key
    spare.crt: $second-certificate
    spare.key: $second-private-key
    username: gitopskafka
    password: second-password-for-tests
    other-password: another-password-for-tests
    token: second-token-for-tests
    clientId: gitopskafka
    clientSecret: second-client-secret
    accessKeyId: second-access-key
    secretAccessKey: second-secret-key
    url: https://chat.test/hooks/second
    users: "ada:second-password-for-tests,admin"
    other-users: "grace:another-password-for-tests,write"
    encryption-key: $second-encryption-key
    other-encryption-key: $first-encryption-key
first-claim: &claim
  apiVersion: v1
  kind: PersistentVolumeClaim
  spec:
    accessModes: [ReadWriteMany]
    resources: {requests: {storage: 10Gi}}
second-claim: *claim
first-account: &account
  apiVersion: v1
  kind: ServiceAccount
second-account: *account
