namespace GitOpsKafka.Clients.Kafka;

/// <summary>
/// Configures the addresses and timeouts for managed Kafka clusters, Connect workers and schema registries.
/// </summary>
public sealed class KafkaAdminOptions
{
    /// <value>
    /// Bootstrap servers by resource key, for clusters that are not reached through their Service:
    /// <c>KafkaCluster/streaming/orders</c> → <c>127.0.0.1:9092</c>. With the prefix <c>ssl://</c>, the connection is
    /// secured like one to the Service: it uses TLS and the operator's certificate if the cluster has
    /// <c>internalTls</c>. Otherwise the connection is plaintext. For a KafkaConnect, the value is a URL such as
    /// <c>http://127.0.0.1:8083</c>. Empty by default.
    /// </value>
    public IDictionary<string, string> Bootstrap { get; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <value>
    /// URLs by resource key, for schema registries that are not reached through their Service:
    /// <c>SchemaRegistry/streaming/shop</c> → <c>http://127.0.0.1:8081</c>. Empty by default.
    /// </value>
    public IDictionary<string, string> Registries { get; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <value>
    /// The listener through which a process outside Kubernetes reaches the clusters that are not in
    /// <see cref="Bootstrap"/>. The addresses come from each cluster's status. The listener must use neither TLS nor
    /// authentication. By default, clusters are reached through their Service.
    /// </value>
    public string? Listener { get; set; }

    /// <value>The timeout of one request, from 1 second to 10 minutes. Default 15 seconds.</value>
    [DurationRange("1s", "10m")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <value>
    /// How long a certificate or a password is used before its Secret is read again, from 1 second to 1 hour. Default
    /// 30 seconds.
    /// </value>
    [DurationRange("1s", "1h")]
    public TimeSpan CredentialsInterval { get; set; } = TimeSpan.FromSeconds(30);

    /// <value>
    /// The namespaces whose resources may authenticate to Amazon MSK with the AWS identity of this process, separated
    /// by commas. <c>*</c> allows every namespace. Empty by default.
    /// </value>
    public string AmbientIdentityNamespaces { get; set; } = "";

    /// <summary>Returns whether the resources of a namespace may use the cloud identity of this process.</summary>
    public bool AllowsAmbientIdentity(string @namespace) =>
        AmbientIdentityNamespaces
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Any(allowed => allowed == "*" || allowed == @namespace);
}
