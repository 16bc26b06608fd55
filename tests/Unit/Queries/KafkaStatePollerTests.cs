using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Tests.Unit.Ui;
using GitOpsKafka.Ui.Pages.Resources;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Queries;

public sealed class KafkaStatePollerTests : IAsyncLifetime
{
    private readonly FakeAdmins _kafka = new();
    private UiTestHost _host = null!;

    private KafkaStatePoller Poller => _host.Services.GetRequiredService<KafkaStatePoller>();

    public async Task InitializeAsync() =>
        _host = await UiTestHost.StartAsync(services =>
            services
                .AddSingleton<IKafkaAdminProvider>(_kafka)
                .Remove(services.Single(service => service.ImplementationType == typeof(ResourceLoops)))
        );

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Fact]
    public async Task Clusters_that_hang_occupy_few_slots_and_do_not_delay_a_viewed_cluster()
    {
        for (var number = 0; number < 10; number++)
            _kafka[await AddClusterAsync($"hung-{number}")].Hangs = true;
        var viewed = await AddClusterAsync("orders");
        await RunAsync(seconds: 10);
        Assert.Equal(3, _kafka.Polls);

        Poller.Watch(Viewer.Unrestricted, viewed);
        await RunAsync(seconds: 1);

        Assert.NotNull(Poller.StateOf(Viewer.Unrestricted, viewed).Layout.Value);
    }

    [Fact]
    public async Task Cluster_is_polled_frequently_only_while_a_permitted_viewer_looks_at_it()
    {
        var cluster = await AddClusterAsync("orders");
        await RunAsync(seconds: 1);
        Assert.Same(ClusterState.Unknown, Poller.Watch(Viewer.OfNamespaces("payments"), cluster));
        await RunAsync(seconds: 100);
        Assert.Equal(1, _kafka.Polls);

        Poller.Watch(Viewer.Unrestricted, cluster);
        await RunAsync(seconds: 150);

        Assert.Equal(1 + 12, _kafka.Polls);
    }

    [Fact]
    public async Task Cluster_without_credentials_is_retried_with_backoff_and_recovers()
    {
        var cluster = await AddClusterAsync("orders");
        _kafka[cluster].Error = "cannot load the client certificate";
        await RunAsync(seconds: 600);
        var problem = Poller.ProblemOf(Viewer.Unrestricted, cluster, "Partitions", StateOf(cluster).Layout);
        Assert.Contains("cannot load the client certificate", problem!.Message, StringComparison.Ordinal);
        Assert.Equal(7, _kafka.Polls);

        _kafka[cluster].Error = null;
        await RunAsync(seconds: 300);

        Assert.Null(Poller.ProblemOf(Viewer.Unrestricted, cluster, "Partitions", StateOf(cluster).Layout));
    }

    [Fact]
    public async Task Failure_of_one_request_keeps_the_other_parts()
    {
        var cluster = await AddClusterAsync("orders");

        await RunAsync(seconds: 1);

        Assert.Equal(
            new Polled<ImmutableSortedDictionary<string, UserView>>(Error: "not authorized"),
            StateOf(cluster).Users
        );
        Assert.NotNull(StateOf(cluster).Disks.Value);
    }

    [Fact]
    public async Task State_of_a_different_Kafka_cluster_is_not_shown()
    {
        var cluster = await AddClusterAsync("orders");
        await RunAsync(seconds: 1);
        await AddClusterAsync("orders", clusterId: "another-id");

        await RunAsync(seconds: 130);

        Assert.Equal(
            new Polled<PartitionLayout>(Error: "the address leads to a different Kafka cluster"),
            StateOf(cluster).Layout
        );
    }

    [Fact]
    public async Task Lag_is_polled_only_for_the_clusters_that_were_reached()
    {
        var reached = await AddClusterAsync("orders");
        var unreachable = await AddClusterAsync("payments");
        _kafka[unreachable].Error = "connection refused";
        await RunAsync(seconds: 1);
        var groups = _host.Services.GetRequiredService<ConsumerGroups>();
        using var stop = new CancellationTokenSource();

        var running = groups.RunAsync(stop.Token);

        Assert.NotNull(groups.SnapshotOf(Viewer.Unrestricted, reached));
        Assert.Null(groups.SnapshotOf(Viewer.Unrestricted, unreachable));
        Assert.Contains(
            "connection refused",
            groups.ProblemOf(Viewer.Unrestricted, unreachable)!.Message,
            StringComparison.Ordinal
        );
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    private ClusterState StateOf(ResourceKey cluster) => Poller.StateOf(Viewer.Unrestricted, cluster);

    private async Task RunAsync(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            await Poller.AdvanceAsync(CancellationToken.None);
            _host.Time.Advance(TimeSpan.FromSeconds(1));
        }
    }

    private async Task<ResourceKey> AddClusterAsync(string name, string clusterId = "id")
    {
        var live = await _host.ApplyAsync(
            $$"""
            { "kind": "KafkaCluster", "metadata": { "namespace": "streaming", "name": "{{name}}" },
              "spec": { "version": "4.2.1", "brokers": { "replicas": 1 } }, "status": { "clusterId": "{{clusterId}}" } }
            """
        );
        return ResourceKinds.ResourceOf(live.Key);
    }

    private sealed class FakeAdmins : IKafkaAdminProvider
    {
        private readonly Dictionary<ResourceKey, FakeAdmin> _admins = [];

        public int Polls => _admins.Values.Sum(admin => admin.Polls);

        public FakeAdmin this[ResourceKey cluster] =>
            _admins.TryGetValue(cluster, out var admin) ? admin : _admins[cluster] = new FakeAdmin();

        public IKafkaAdmin For(ResourceKey cluster) => this[cluster];
    }

    /// <summary>An empty cluster that denies access to its users.</summary>
    private sealed class FakeAdmin : KafkaAdminStub
    {
        public int Polls { get; private set; }

        public bool Hangs { get; set; }

        public string? Error { get; set; }

        public override Task<KafkaView> DescribeClusterAsync(CancellationToken cancellationToken)
        {
            Polls++;
            if (Error is not null)
                throw new ServerApiException(isRejection: false, Error);
            return Hangs ? new TaskCompletionSource<KafkaView>().Task : Task.FromResult(new KafkaView("id", 0, []));
        }

        public override Task<KafkaHealthView> DescribeHealthAsync(
            bool hasQuorum,
            CancellationToken cancellationToken
        ) =>
            Task.FromResult(
                new KafkaHealthView(
                    [],
                    null,
                    ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>>.Empty
                )
            );

        public override Task<
            ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>
        > DescribeLogDirsAsync(CancellationToken cancellationToken) =>
            Task.FromResult(ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>>.Empty);

        public override Task<ImmutableArray<ReassignmentView>> ListReassignmentsAsync(
            CancellationToken cancellationToken
        ) => Task.FromResult(ImmutableArray<ReassignmentView>.Empty);

        public override Task<UserListing> ListUsersAsync(string? name, CancellationToken cancellationToken) =>
            Task.FromResult(
                new UserListing(ImmutableSortedDictionary<string, UserView>.Empty)
                {
                    AclsFailure = new ServerApiException(isRejection: true, "not authorized"),
                }
            );

        public override Task<ConsumerGroupsView> DescribeGroupsAsync(
            NameSelection groups,
            CancellationToken cancellationToken
        ) => throw new ServerApiException(isRejection: true, "not authorized");
    }
}
