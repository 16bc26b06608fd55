namespace GitOpsKafka.Webhook;

internal static class WebhookSwitches
{
    public static SwitchTable Table { get; } =
        new(
            "gitopskafka-webhook",
            "validates gitopskafka.io resources at admission",
            [
                new(
                    "--listen",
                    "Webhook:Listen",
                    "The address and port for HTTPS. Defaults to 0.0.0.0:9443.",
                    "ADDRESS:PORT"
                ),
                new(
                    "--certificate-file",
                    "Webhook:CertificateFile",
                    "Path to the PEM-encoded serving certificate and its intermediates. If not set, the webhook "
                        + "generates a certificate.",
                    "FILE"
                ),
                new("--key-file", "Webhook:KeyFile", "Path to the PEM-encoded private key.", "FILE"),
                new(
                    "--health-port",
                    "Webhook:HealthPort",
                    "The port that serves /healthz, /readyz and /metrics over plain HTTP. Defaults to 8081.",
                    "PORT"
                ),
                new(
                    "--certificate-interval",
                    "Webhook:CertificateInterval",
                    "The interval at which to check the certificate files, or the CA Secret and the webhook "
                        + "configuration. Defaults to 10s.",
                    "DURATION"
                ),
                new(
                    "--install-namespace",
                    "Webhook:Namespace",
                    "The namespace of the installation. Defaults to gitopskafka.",
                    "NAMESPACE"
                ),
                new(
                    "--worker-user",
                    "Webhook:WorkerUser",
                    "The Kubernetes user name of a worker that runs outside the namespace of the installation.",
                    "NAME"
                ),
                new(
                    "--ca-secret",
                    "Webhook:CaSecret",
                    "The Secret with the CA that all replicas share. Defaults to gitopskafka-webhook-ca.",
                    "NAME"
                ),
                new(
                    "--webhook-configuration",
                    "Webhook:ConfigurationName",
                    "The ValidatingWebhookConfiguration whose caBundle the webhook maintains. Defaults to gitopskafka.",
                    "NAME"
                ),
                new(
                    "--grace-period",
                    "Webhook:GracePeriod",
                    "How long to keep serving after SIGTERM. Defaults to 15s.",
                    "DURATION"
                ),
                new(
                    "--maximum-concurrency",
                    "Webhook:MaximumConcurrency",
                    "The maximum number of concurrent admission requests. Defaults to 64.",
                    "COUNT"
                ),
                SharedSwitches.BootstrapServers,
                SharedSwitches.Topic.WithNote("Defaults to gitopskafka.changes."),
                SharedSwitches.SpoolDirectory.WithNote(
                    "If not set, admission events are not written to the audit log."
                ),
                SharedSwitches.SettingsDirectory,
                SharedSwitches.Kubeconfig,
                SharedSwitches.Context,
            ]
        )
        {
            Common = ["--listen", "--certificate-file", "--key-file", "--install-namespace"],
            Sections = [.. AdapterServices.CommonSections, (WebhookOptions.Section, typeof(WebhookOptions))],
        };
}
