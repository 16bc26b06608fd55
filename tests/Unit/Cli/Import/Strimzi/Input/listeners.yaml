# Combined nodes with every type of listener, and an authorizer that GitOpsKafka does not have.
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: combined, namespace: edge, labels: {strimzi.io/cluster: gateway}}
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: ephemeral, sizeLimit: 5Gi}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: gateway, namespace: edge}
spec:
  kafka:
    version: 4.1.1
    listeners:
      - name: web
        port: 9094
        type: ingress
        tls: true
        authentication: {type: scram-sha-512}
        configuration:
          class: nginx
          bootstrap: {host: kafka.eu1.example.com}
          brokers:
            - {broker: 1, host: kafka-1.eu1.example.com}
            - {broker: 2, host: kafka-2.eu1.example.com}
          brokerCertChainAndKey: {secretName: public-certificate, certificate: tls.crt, key: tls.key}
      - name: nodes
        port: 9095
        type: nodeport
        tls: true
        authentication: {type: tls}
        configuration:
          preferredNodePortAddressType: InternalDNS
          bootstrap: {nodePort: 32100}
          brokers: [{broker: 0, nodePort: 32000}, {broker: 1, nodePort: 32001}, {broker: 2, nodePort: 32002}]
      - name: balancer
        port: 9096
        type: loadbalancer
        tls: true
        authentication:
          type: oauth
          validIssuerUri: https://login.example.com/realms/kafka
          jwksEndpointUri: https://login.example.com/realms/kafka/certs
          checkAudience: true
          clientId: brokers
          userNameClaim: preferred_username
          jwksRefreshSeconds: 120
          tlsTrustedCertificates: [{secretName: login-ca, certificate: login.crt}]
        configuration:
          loadBalancerSourceRanges: [10.0.0.0/8]
          advertisedHostTemplate: broker-{nodeId}.example.com
          externalTrafficPolicy: Local
          bootstrap:
            annotations: {external-dns.alpha.kubernetes.io/hostname: brokers.example.com, example.com/internal: "true"}
          brokers:
            - {broker: 0, annotations: {example.com/internal: "true", example.com/zone: a}}
            - {broker: 1, annotations: {example.com/internal: "true", example.com/zone: b}}
      - name: tokens
        port: 9097
        type: route
        tls: true
        authentication:
          type: custom
          sasl: true
          listenerConfig:
            sasl.enabled.mechanisms: OAUTHBEARER
            oauthbearer.sasl.jaas.config: >-
              org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required
              oauth.valid.issuer.uri="https://login.example.com/realms/kafka"
              oauth.jwks.endpoint.uri="https://login.example.com/realms/kafka/certs" oauth.client.secret="hunter2";
      - name: shop
        port: 9099
        type: internal
        tls: true
        authentication:
          type: oauth
          validIssuerUri: https://login.example.com/realms/kafka
          jwksEndpointUri: https://login.example.com/realms/kafka/certs
          customClaimCheck: "@.tenant == 'shop'"
      - name: kerberos
        port: 9098
        type: cluster-ip
        tls: true
        authentication: {type: custom, sasl: true, listenerConfig: {sasl.enabled.mechanisms: GSSAPI}}
    authorization: {type: opa, url: "http://opa:8181/v1/data/kafka/allow", superUsers: [admin]}
    config:
      principal.builder.class: io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder
