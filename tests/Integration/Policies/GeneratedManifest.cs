using System.Text.Json.Serialization;

namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>A generated KafkaTopic or KafkaUser. Its name is also its name in Kafka. Immutable.</summary>
internal sealed record GeneratedManifest(string Kind, string Namespace, string Name, string Cluster)
{
    private static readonly JsonSerializerOptions Json = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public bool HasOwner { get; init; }

    /// <summary>The rules for which the manifest has an exception.</summary>
    public string[] Exceptions { get; init; } = [];

    public bool AreExceptionsExpired { get; init; }

    public int? Partitions { get; init; }

    public int? ReplicationFactor { get; init; }

    public Dictionary<string, string>? Config { get; init; }

    public object? Quotas { get; init; }

    public object[]? Acls { get; init; }

    public bool IsTopic => Kind == "KafkaTopic";

    public ResourceKey Key => ResourceKey.Of(Kind, Namespace, Name);

    public string File => $"{Name}.yaml";

    public string Text =>
        Serialize(
            Kind,
            new
            {
                name = Name,
                @namespace = Namespace,
                labels = HasOwner ? new { owner = "ada" } : null,
            },
            new
            {
                clusterRef = new { name = Cluster, @namespace = "streaming" },
                partitions = Partitions,
                replicationFactor = ReplicationFactor,
                config = Config,
                authentication = IsTopic ? null : new { type = "scram-sha-512" },
                quotas = Quotas,
                acls = Acls,
                exceptions = Exceptions.Length == 0 ? null : Exceptions.Select(ToException),
            }
        );

    public static string Serialize(string kind, object metadata, object spec) =>
        JsonSerializer.Serialize(
            new
            {
                apiVersion = ResourceKinds.ApiVersion,
                kind,
                metadata,
                spec,
            },
            Json
        ) + "\n";

    private object ToException(string rule) =>
        new
        {
            rule,
            owner = "ada",
            reason = "Migration",
            until = AreExceptionsExpired ? "2020-01-31" : "2099-12-31",
        };
}
