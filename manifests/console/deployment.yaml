# The console does not start until it has a certificate, or you accept plain HTTP between your proxy and this Service.
# See docs/guides/console.md#proxies.
apiVersion: v1
kind: Service
metadata:
  name: gitopskafka-console
  namespace: gitopskafka
spec:
  selector: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: console}
  ports: [{name: http, port: 80, targetPort: web, protocol: TCP}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gitopskafka-console
  namespace: gitopskafka
  labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: console}
spec:
  replicas: 1
  strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector:
    matchLabels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: console}
  template:
    metadata:
      labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: console}
    spec:
      serviceAccountName: gitopskafka-console
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: console
          image: gitopskafka:0.3.0
          args: [/app/GitOpsKafka.Ui.dll]
          envFrom:
            - configMapRef: {name: gitopskafka-settings}
          env:
            - {name: Console__SessionKeyFile, value: /etc/gitopskafka/console/session-key}
            - {name: Console__ScratchDirectory, value: /var/lib/gitopskafka}
            # Remove this variable if the OIDC client has no secret.
            - {name: Oidc__ClientSecretFile, value: /etc/gitopskafka/console/client-secret}
            - {name: SettingsDirectory, value: /etc/gitopskafka/bus}
            - {name: EventCluster__Namespace, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          ports:
            - {name: web, containerPort: 8080, protocol: TCP}
            - {name: health, containerPort: 8081, protocol: TCP}
          startupProbe: {httpGet: {path: /healthz, port: health}, periodSeconds: 1, failureThreshold: 120}
          # GKE's Ingress derives its health check from a readiness probe on the serving port.
          readinessProbe: {httpGet: {path: /readyz, port: web}, periodSeconds: 5}
          livenessProbe: {httpGet: {path: /healthz, port: health}, timeoutSeconds: 5}
          resources: {requests: {cpu: 50m, memory: 192Mi}, limits: {memory: 1Gi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: console, mountPath: /etc/gitopskafka/console, readOnly: true}
            - {name: data, mountPath: /var/lib/gitopskafka}
            - {name: tmp, mountPath: /tmp}
            - {name: bus, mountPath: /etc/gitopskafka/bus, readOnly: true}
      volumes:
        # The index of the audit log. Each pod builds it from the event topic.
        - {name: data, emptyDir: {sizeLimit: 1Gi}}
        - {name: tmp, emptyDir: {}}
        - {name: console, secret: {secretName: gitopskafka-console, defaultMode: 0440}}
        # Read-only credentials for an external event topic.
        - {name: bus, secret: {secretName: gitopskafka-console-bus, optional: true, defaultMode: 0440}}
