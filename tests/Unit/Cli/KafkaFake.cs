using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>
/// Fake Kafka clusters that return their topics, users, configuration and replica placement. An unknown cluster does
/// not respond. A cluster has no users unless a test adds some.
/// </summary>
internal sealed class KafkaFake : IKafkaAdminProvider
{
    public Dictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>> Topics { get; } = [];

    public Dictionary<ResourceKey, ImmutableSortedDictionary<string, UserView>> Users { get; } = [];

    public Dictionary<ResourceKey, ClusterSettingsView> Settings { get; } = [];

    public Dictionary<ResourceKey, KafkaPlacementView> Placements { get; } = [];

    public Dictionary<ResourceKey, RegistryView> Registries { get; } = [];

    /// <summary>The subjects whose compatibility level was queried.</summary>
    public List<string> CompatibilityQueries { get; } = [];

    /// <summary>Runs while a query for topics is in progress.</summary>
    public Action? OnTopicQuery { get; set; }

    public IKafkaAdmin For(ResourceKey cluster) => new Admin(this, cluster);

    public ISchemaRegistry ForRegistry(ResourceKey registry) => new ReadOnlyRegistry(this, registry);

    private static Task<T> RespondAsync<T>(Dictionary<ResourceKey, T> responses, ResourceKey cluster) =>
        responses.TryGetValue(cluster, out var response)
            ? Task.FromResult(response)
            : throw new ServerApiException(isRejection: false, "no broker answered in 15 s");

    /// <summary>Returns the state at the time of each call, not at the time of its construction.</summary>
    private sealed class Admin(KafkaFake fake, ResourceKey cluster) : KafkaAdminStub
    {
        public override Task<KafkaHealthView> DescribeHealthAsync(
            bool hasQuorum,
            CancellationToken cancellationToken
        ) => RespondAsync<KafkaHealthView>([], cluster);

        public override Task<KafkaPlacementView> DescribePlacementAsync(CancellationToken cancellationToken) =>
            RespondAsync(fake.Placements, cluster);

        public override Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
            IReadOnlyCollection<string>? names,
            CancellationToken cancellationToken
        )
        {
            fake.OnTopicQuery?.Invoke();
            return RespondAsync(fake.Topics, cluster);
        }

        public override Task<ImmutableSortedDictionary<string, UserView>> DescribeUsersAsync(
            string? name,
            CancellationToken cancellationToken
        ) => Task.FromResult(fake.Users.GetValueOrDefault(cluster, ImmutableSortedDictionary<string, UserView>.Empty));

        public override Task<ClusterSettingsView> DescribeBrokerConfigsAsync(CancellationToken cancellationToken) =>
            RespondAsync(fake.Settings, cluster);
    }

    /// <summary>A schema registry that can only be described. Any other call is unexpected.</summary>
    private sealed class ReadOnlyRegistry(KafkaFake fake, ResourceKey registry) : ISchemaRegistry
    {
        public Task<RegistryView> DescribeAsync(
            IReadOnlyCollection<string> subjectsWithCompatibility,
            CancellationToken cancellationToken
        )
        {
            fake.CompatibilityQueries.AddRange(subjectsWithCompatibility);
            return RespondAsync(fake.Registries, registry);
        }

        public Task ProbeAsync(CancellationToken cancellationToken) => throw Unexpected.Call();

        public Task<SubjectView> DescribeSubjectAsync(
            Schema schema,
            SubjectView? previous,
            CancellationToken cancellationToken
        ) => throw Unexpected.Call();

        public Task<RegistryView> FindAsync(Schema schema, CancellationToken cancellationToken) =>
            throw Unexpected.Call();

        public Task<StoredSchema?> ReadSchemaAsync(int id, string subject, CancellationToken cancellationToken) =>
            Task.FromResult<StoredSchema?>(new StoredSchema("", MaxId: null));

        public Task<int?> FindIdAsync(string subject, int version, CancellationToken cancellationToken) =>
            throw Unexpected.Call();

        public Task RegisterAsync(Schema schema, CancellationToken cancellationToken) => throw Unexpected.Call();

        public Task SetCompatibilityAsync(
            string? subject,
            SchemaCompatibility? level,
            CancellationToken cancellationToken
        ) => throw Unexpected.Call();

        public Task<bool> DeleteAsync(string subject, CancellationToken cancellationToken) => throw Unexpected.Call();
    }
}
