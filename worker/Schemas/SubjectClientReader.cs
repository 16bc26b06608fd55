using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Topics;

namespace GitOpsKafka.Worker.Schemas;

/// <summary>
/// Describes the clients of the topic that a subject is named after, because a registry does not report its own.
/// Thread-safe.
/// </summary>
internal sealed class SubjectClientReader(CachedReader cache, TopicClientReader topics) : IClientReader
{
    private const string Unknown = "the registry does not report its clients";

    public string Kind => Schema.KindName;

    public async Task<string> DescribeAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (ResourceJson.TryRead<Schema>(live.Json) is not { SubjectName: var subject } schema)
            return Unknown;
        var suffix = subject.LastIndexOf('-');
        if (
            suffix <= 0
            || subject[suffix..] is not ("-key" or "-value")
            || await cache.GetParentAsync(schema.RegistryKey, cancellationToken) is not { } registry
            || ResourceKinds.ParentOf(registry) is not { } cluster
        )
            return Unknown;
        var topic = subject[..suffix];
        return $"for its topic {topic}, {await topics.DescribeAsync(schema, cluster, topic, cancellationToken)}";
    }
}
