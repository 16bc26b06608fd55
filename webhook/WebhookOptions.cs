using System.Net;

namespace GitOpsKafka.Webhook;

/// <summary>
/// The options of the webhook, which are read once at startup. See <see cref="WebhookSwitches"/> for the command-line
/// flags.
/// </summary>
public sealed class WebhookOptions
{
    public const string Section = "Webhook";

    /// <summary>The address and port for HTTPS.</summary>
    /// <value>The default is <c>0.0.0.0:9443</c>, which includes IPv6. Port 0 selects a free port.</value>
    public string Listen { get; set; } = "0.0.0.0:9443";

    /// <summary>
    /// The plain HTTP port for <c>/healthz</c>, <c>/readyz</c> and the Prometheus endpoint <c>/metrics</c>, on the same
    /// address.
    /// </summary>
    /// <value>0 to 65535. The default is 8081.</value>
    public int HealthPort { get; set; } = 8081;

    /// <summary>
    /// The PEM file with the serving certificate, followed by its intermediates. It is reloaded when it changes.
    /// </summary>
    /// <value>
    /// Empty by default, in which case the replicas generate their certificates and maintain the caBundle of the
    /// webhook configurations.
    /// </value>
    public string CertificateFile { get; set; } = "";

    /// <summary>The PEM file with the unencrypted private key. It is reloaded when it changes.</summary>
    /// <value>Required with <see cref="CertificateFile"/>.</value>
    public string KeyFile { get; set; } = "";

    /// <summary>The namespace of the replicas and of <see cref="CaSecret"/>.</summary>
    /// <value>The default is <c>gitopskafka</c>.</value>
    public string Namespace { get; set; } = "gitopskafka";

    /// <summary>The Kubernetes user name of a worker that runs outside the installation's namespace.</summary>
    /// <value>Empty by default. The webhook leaves the policies to that user, so no person may share it.</value>
    public string WorkerUser { get; set; } = "";

    /// <summary>The Secret with the CA for the generated certificates. It must exist, but may be empty.</summary>
    /// <value>The default is <c>gitopskafka-webhook-ca</c>.</value>
    public string CaSecret { get; set; } = "gitopskafka-webhook-ca";

    /// <summary>
    /// The name of the ValidatingWebhookConfiguration in which the webhook maintains the caBundle and the entry for the
    /// audit log.
    /// </summary>
    /// <value>The default is <c>gitopskafka</c>.</value>
    public string ConfigurationName { get; set; } = "gitopskafka";

    /// <summary>
    /// How often the certificate files, or the Secret and the webhook configurations, are checked. API servers get the
    /// same time to receive a new CA before it is used.
    /// </summary>
    /// <value>1 second to 1 hour. The default is 10 seconds.</value>
    public TimeSpan CertificateInterval { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long requests are served after SIGTERM. The API server keeps using its open connections until it learns that
    /// the pod is terminating.
    /// </summary>
    /// <value>0 to 5 minutes. The default is 15 seconds.</value>
    public TimeSpan GracePeriod { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// The maximum number of concurrent reviews. Reviews over 1 MiB have a separate limit of two. Twice the maximum are
    /// queued, and further requests get status 503.
    /// </summary>
    /// <value>1 to 10,000. The default is 64.</value>
    public int MaximumConcurrency { get; set; } = 64;

    /// <summary>The name that distinguishes this process from the other replicas. It must not contain spaces.</summary>
    /// <value>The host name and process ID, which stay the same when a pod's container restarts.</value>
    internal string Replica { get; init; } = $"{Environment.MachineName}/{Environment.ProcessId}";

    /// <summary>Whether the certificate comes from files instead of being generated.</summary>
    internal bool UsesCertificateFiles => CertificateFile.Length > 0 || KeyFile.Length > 0;

    /// <exception cref="FormatException"><see cref="Listen"/> is not an address and port.</exception>
    internal IPEndPoint EndPoint => IPEndPoint.Parse(Listen);
}
