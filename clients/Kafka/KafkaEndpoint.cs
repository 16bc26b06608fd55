using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Core.Credentials;

namespace GitOpsKafka.Clients.Kafka;

/// <summary>The bootstrap address of a cluster and the credentials for it. Immutable.</summary>
/// <param name="Credentials">The operator's certificate for a managed cluster with internal TLS, or null.</param>
internal sealed record KafkaEndpoint(string Bootstrap, KafkaCredentials? Credentials = null)
{
    /// <summary>Whether GitOpsKafka does not run the cluster.</summary>
    public bool IsExternal => External is not null;

    /// <summary>Whether this is the internal listener of a managed cluster, whose spec decides on TLS.</summary>
    public bool IsInternal { get; init; }

    /// <summary>Whether the endpoint comes from Secrets or from a spec, which can change at any time.</summary>
    public bool CanChange => IsExternal || IsInternal || Credentials is not null;

    public ResolvedConnection Connection => External ?? new ResolvedConnection(Bootstrap, OperatorTls());

    /// <summary>The ID that every broker must report, or null if any cluster is accepted.</summary>
    public ClusterPin? Pin { get; init; }

    private ResolvedConnection? External { get; init; }

    /// <summary>Returns the endpoint of a cluster that GitOpsKafka does not run.</summary>
    public static KafkaEndpoint Of(ResolvedConnection connection) =>
        new(connection.BootstrapServers) { External = connection };

    public ClientSecurity CreateSecurity(TimeProvider time) => new(Connection, time) { ProbesListeners = IsExternal };

    private TlsSettings? OperatorTls() =>
        Credentials is null
            ? null
            : new TlsSettings
            {
                CaPem = Credentials.TrustPem,
                CertificatePem = Credentials.Certificate.ChainPem,
                KeyPem = new SensitiveText(Credentials.Certificate.Key.Reveal()),
            };
}
