using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>
/// A broker that has fallen behind the metadata log. It reports the topics, users and quotas of an earlier moment,
/// while writes reach the controller. The product sends these reads to any one broker. It reads features from all
/// brokers and uses the newest, so they stay current.
/// </summary>
internal sealed class LaggingBroker(VirtualClock clock)
{
    private const int MaxResponses = 5000;

    /// <summary>How long the broker responds, counted from the first outdated response.</summary>
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(20);

    private (ResourceKey Key, IKafkaAdmin Admin)? _lastWritten;
    private Metadata? _metadata;
    private bool _isServing;
    private int _responses;

    /// <summary>The end of the outdated responses; null before the first one.</summary>
    public TimeSpan? Until { get; private set; }

    public Dictionary<string, TimeSpan> LastMetadataReads { get; } = [];

    /// <summary>Returns whether a write changes the metadata that this broker reports.</summary>
    public static bool CanMiss(ProcessWrite write) =>
        write.Channel == WriteChannel.Kafka
        && write.Operation
            is not (
                "alter-settings"
                or "alter-group-config"
                or "set-group-offsets"
                or "raise-features"
                or "reload"
                or "elect-leaders"
                or "add-voter"
                or "remove-voter"
                or "unregister-broker"
            );

    public void NoteWriteTo(ResourceKey cluster, IKafkaAdmin admin) => _lastWritten = (cluster, admin);

    /// <summary>Stops following the metadata log of the cluster that is about to receive a write.</summary>
    public async Task FallBehindAsync()
    {
        var (cluster, admin) = _lastWritten!.Value;
        _metadata = new Metadata(
            cluster,
            await admin.ListTopicsAsync(CancellationToken.None),
            await admin.ListUsersAsync(null, CancellationToken.None),
            await admin.DescribeQuotasAsync(CancellationToken.None)
        );
    }

    /// <summary>Sends the next reads of both processes to this broker.</summary>
    public void Serve() => _isServing = true;

    /// <summary>Returns the broker that responds to a read.</summary>
    public IKafkaAdmin Route(ResourceKey cluster, KafkaCall read, IKafkaAdmin current)
    {
        if (
            read.Operation
            is not (
                nameof(IKafkaAdmin.DescribeTopicsAsync)
                or nameof(IKafkaAdmin.ListTopicsAsync)
                or nameof(IKafkaAdmin.DescribeUsersAsync)
                or nameof(IKafkaAdmin.ListUsersAsync)
                or nameof(IKafkaAdmin.DescribeQuotasAsync)
            )
        )
            return current;
        LastMetadataReads[cluster.ToString()] = clock.Elapsed;
        if (!_isServing || _metadata?.Cluster != cluster || clock.Elapsed >= Until)
            return current;
        // A simulated request takes no time, so a loop without a pause would never reach the end of the lag.
        if (++_responses > MaxResponses)
            throw new InvalidOperationException($"a process repeats {read.Operation} without a pause");
        Until ??= clock.Elapsed + Duration;
        return new Admin(current, _metadata);
    }

    private sealed record Metadata(
        ResourceKey Cluster,
        TopicListing Topics,
        UserListing Users,
        ImmutableDictionary<QuotaEntity, QuotaLimits> Quotas
    );

    private sealed class Admin(IKafkaAdmin current, Metadata old) : DelegatingKafkaAdmin
    {
        public override async Task<ImmutableSortedDictionary<string, TopicView>> DescribeTopicsAsync(
            IReadOnlyCollection<string>? names,
            CancellationToken cancellationToken
        )
        {
            if (names is null)
                return old.Topics.Topics;
            // The list of all topics omits the internal ones, so their metadata stays current.
            var listed = (await current.ListTopicsAsync(cancellationToken)).Topics;
            var internalTopics = (await current.DescribeTopicsAsync(names, cancellationToken)).RemoveRange(listed.Keys);
            return internalTopics.SetItems(old.Topics.Topics.Where(topic => names.Contains(topic.Key)));
        }

        public override Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken) =>
            Task.FromResult(old.Topics);

        public override Task<ImmutableSortedDictionary<string, UserView>> DescribeUsersAsync(
            string? name,
            CancellationToken cancellationToken
        ) => Task.FromResult(UsersNamed(name));

        public override Task<UserListing> ListUsersAsync(string? name, CancellationToken cancellationToken) =>
            Task.FromResult(old.Users with { Users = UsersNamed(name) });

        public override Task<ImmutableDictionary<QuotaEntity, QuotaLimits>> DescribeQuotasAsync(
            CancellationToken cancellationToken
        ) => Task.FromResult(old.Quotas);

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(current);

        private ImmutableSortedDictionary<string, UserView> UsersNamed(string? name) =>
            old.Users.Users.RemoveRange(old.Users.Users.Keys.Where(user => name is not null && user != name));
    }
}
