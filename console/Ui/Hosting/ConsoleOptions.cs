using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>Configures the console that runs in the cluster.</summary>
internal sealed class ConsoleOptions
{
    public const string Section = "Console";

    /// <summary>
    /// The URL at which users open the console, such as <c>https://kafka.example.com</c>. The console requires it, and
    /// commit statuses link to it. It has no path, and it can use <c>http://</c> only with a loopback host.
    /// </summary>
    public string Url { get; set; } = "";

    /// <summary>The address and port of the pages.</summary>
    public string Listen { get; set; } = "0.0.0.0:8080";

    /// <summary>
    /// The PEM file with the certificate of the pages, followed by its intermediates. It is reloaded when it changes.
    /// Without it, the pages use plain HTTP.
    /// </summary>
    public string CertificateFile { get; set; } = "";

    /// <summary>The PEM file with the unencrypted private key of the certificate.</summary>
    public string KeyFile { get; set; } = "";

    /// <summary>
    /// Whether a proxy on another machine or in another pod may forward session cookies and tokens over plain HTTP.
    /// Otherwise, plain HTTP is served only to loopback addresses.
    /// </summary>
    public bool AllowCleartext { get; set; }

    /// <summary>The port that serves <c>/healthz</c>, <c>/readyz</c> and <c>/metrics</c>.</summary>
    public int HealthPort { get; set; } = 8081;

    /// <summary>
    /// Path to at least 32 random characters that protect the session cookies. All replicas need the same key, and
    /// anyone who knows it can sign in as any user. Required.
    /// </summary>
    public string SessionKeyFile { get; set; } = "";

    /// <summary>
    /// Whether to check permissions with LocalSubjectAccessReviews, which need no ClusterRole. Users then see at most the
    /// namespaces of <c>Kubernetes:Namespace</c>.
    /// </summary>
    public bool LocalAccessReviews { get; set; }

    /// <summary>
    /// The directory for the index of the audit log, which a restart reuses. Other users must not be able to write to
    /// it. If it is not set, a temporary file is used.
    /// </summary>
    public string? ScratchDirectory { get; set; }

    /// <summary>
    /// The number of events at which the index of the audit log drops its oldest quarter, at least 1,000. Memory and
    /// scratch space grow with it. The event topic keeps all events.
    /// </summary>
    public int MaxEvents { get; set; } = AuditIndexOptions.DefaultMaxEvents;

    internal bool HasCertificate => CertificateFile.Length > 0 || KeyFile.Length > 0;

    internal Uri PublicUrl => new(Url);

    internal bool IsHttps => PublicUrl.Scheme == Uri.UriSchemeHttps;

    internal string ReadSessionKey() => File.ReadAllText(SessionKeyFile).Trim();
}
