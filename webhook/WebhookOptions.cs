using System.Net;

namespace GitOpsKafka.Webhook;

/// <summary>How the webhook listens and serves. Read once at start; see <see cref="WebhookSwitches"/> for the command line.</summary>
public sealed class WebhookOptions
{
    public const string Section = "Webhook";

    /// <summary>Address and port for HTTPS.</summary>
    /// <value>Default <c>0.0.0.0:9443</c>, which stands for IPv6 as well; port 0 takes any free one.</value>
    public string Listen { get; set; } = "0.0.0.0:9443";

    /// <summary>Port for plain HTTP with <c>/healthz</c>, <c>/readyz</c> and, for Prometheus, <c>/metrics</c>, on the same address.</summary>
    /// <value>Default 8081, 0 to 65535.</value>
    public int HealthPort { get; set; } = 8081;

    /// <summary>PEM file with the server's certificate, followed by its intermediates. Read again when it changes.</summary>
    /// <value>By default none: the replicas make their certificates themselves, and keep the caBundle of the registration.</value>
    public string CertificateFile { get; set; } = "";

    /// <summary>PEM file with the private key, not encrypted. Read again when it changes.</summary>
    /// <value>Required with <see cref="CertificateFile"/>.</value>
    public string KeyFile { get; set; } = "";

    /// <summary>Namespace of the replicas and of <see cref="AuthoritySecret"/>.</summary>
    /// <value>Default <c>gitopskafka</c>.</value>
    public string Namespace { get; set; } = "gitopskafka";

    /// <summary>Secret with the authority of the certificates that replicas make. It must be there, and may be empty.</summary>
    /// <value>Default <c>gitopskafka-webhook-ca</c>.</value>
    public string AuthoritySecret { get; set; } = "gitopskafka-webhook-ca";

    /// <summary>Name of the ValidatingWebhookConfiguration whose caBundle is kept.</summary>
    /// <value>Default <c>gitopskafka</c>.</value>
    public string Registration { get; set; } = "gitopskafka";

    /// <summary>Tells this process from the other replicas. Without blanks.</summary>
    /// <value>Default host name and process id, which in a pod stay the same when its container restarts.</value>
    public string Replica { get; set; } = $"{Environment.MachineName}/{Environment.ProcessId}";

    /// <summary>How often files, or Secret and registration, are looked at. API servers have as long to hear of a new authority before it is used.</summary>
    /// <value>Default 10 seconds, 1 second to 1 hour.</value>
    public TimeSpan CertificateInterval { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long requests are served after SIGTERM: the API server goes on using its open connections until it hears of the end.
    /// </summary>
    /// <value>Default 15 seconds, 0 to 5 minutes.</value>
    public TimeSpan GracePeriod { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>Reviews judged at once, but only two of those over 1 MiB; twice as many wait, and more are answered with 503.</summary>
    /// <value>Default 64, 1 to 10,000.</value>
    public int MaximumConcurrency { get; set; } = 64;

    /// <summary>Certificates come from outside.</summary>
    internal bool HasFiles => CertificateFile.Length > 0 || KeyFile.Length > 0;

    /// <exception cref="FormatException"><see cref="Listen"/> is no address and port.</exception>
    internal IPEndPoint EndPoint => IPEndPoint.Parse(Listen);
}
