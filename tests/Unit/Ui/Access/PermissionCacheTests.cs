using System.Diagnostics.Metrics;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Ui.Access;
using GitOpsKafka.Ui.Hosting;
using GitOpsKafka.Ui.Login;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Ui.Access;

public sealed class PermissionCacheTests : IDisposable
{
    private const string Topic = "KafkaTopic";

    private static readonly UserIdentity Ada = new("ada", "Ada", ["developers"], DateTimeOffset.MaxValue);

    private static readonly int Kinds = ResourceKinds.All.Length;

    private readonly FakeTimeProvider _time = new();
    private readonly RbacFake _rbac = new();
    private readonly Candidates _candidates = new();
    private readonly ServiceProvider _meters = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly DenialRefresher _refresher;
    private readonly PermissionCache _cache;

    public PermissionCacheTests()
    {
        var metrics = new ConsoleMetrics(_meters.GetRequiredService<IMeterFactory>());
        var reviewer = new GrantReviewer(_rbac, Options.Create(new ConsoleOptions()), metrics, _time);
        _refresher = new DenialRefresher(reviewer, _time, NullLogger<DenialRefresher>.Instance);
        _cache = new PermissionCache(_candidates, reviewer, _refresher, _time, NullLogger<PermissionCache>.Instance);
        _candidates.AddNamespaces(500);
    }

    [Fact]
    public async Task Cluster_wide_reader_costs_one_review_per_kind()
    {
        _rbac.Bind("developers", @namespace: null);

        Assert.True(new Viewer(await GetAsync(Ada)).CanReadEverything);
        Assert.Equal(Kinds, _rbac.Reviews.Count);
    }

    [Fact]
    public async Task Requests_share_their_reviews_and_later_wait_only_for_the_grants()
    {
        _rbac.Bind("ada", "team-7", Topic);

        var results = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => GetAsync(Ada)));

        Assert.All(results, grants => Assert.Equal([new ReadGrant(Topic, "team-7")], grants));
        Assert.Equal(Kinds + 500 + (Kinds - 1), _rbac.Reviews.Count);

        _rbac.Reviews.Clear();
        _time.Advance(TimeSpan.FromMinutes(2));
        Assert.Single(await GetAsync(Ada));
        Assert.Equal(Kinds + 1, _rbac.Reviews.Count);
    }

    [Fact]
    public async Task Kinds_without_data_are_reviewed_only_in_the_namespaces_of_the_user()
    {
        _rbac.Bind("ada", "team-7");

        var viewer = new Viewer(await GetAsync(Ada));

        Assert.All(ResourceKinds.All, kind => Assert.True(viewer.CanRead(kind.Name, "team-7")));
        Assert.DoesNotContain(_rbac.Reviews, review => review is { Namespace: "team-8", Type.Kind: not Topic });
    }

    [Fact]
    public async Task Revoked_permission_ends_after_the_lifetime_of_a_grant()
    {
        _rbac.Bind("ada", "team-7", Topic);
        _rbac.Bind("ada", @namespace: null, "KafkaUser");
        Assert.Equal(2, (await GetAsync(Ada)).Count);

        _rbac.UnbindAll();
        _time.Advance(PermissionCache.GrantLifetime);

        Assert.Empty(await GetAsync(Ada));
    }

    [Fact]
    public async Task Expired_grant_is_not_used_while_the_API_server_is_unavailable()
    {
        _rbac.Bind("ada", "team-7", Topic);
        Assert.Single(await GetAsync(Ada));

        _rbac.IsUnavailable = true;
        _time.Advance(PermissionCache.GrantLifetime);
        await Assert.ThrowsAsync<AccessReviewException>(() => GetAsync(Ada));

        _rbac.IsUnavailable = false;
        Assert.Single(await GetAsync(Ada));
    }

    [Fact]
    public async Task Decisions_belong_to_one_user_with_one_set_of_groups()
    {
        _rbac.Bind("developers", "team-7", Topic);
        Assert.Single(await GetAsync(Ada));

        Assert.Empty(await GetAsync(Ada with { Groups = [] }));
        Assert.Empty(await GetAsync(Ada with { Name = "ada\",\"developers", Groups = [] }));
    }

    [Fact]
    public async Task New_namespace_is_reviewed_in_the_next_request()
    {
        _rbac.Bind("ada", "team-500", Topic);
        Assert.Empty(await GetAsync(Ada));

        _candidates.AddNamespaces(1);

        Assert.Single(await GetAsync(Ada));
    }

    [Fact]
    public async Task One_request_waits_for_a_limited_number_of_reviews()
    {
        _candidates.AddNamespaces(PermissionCache.MaxNewReviewsPerRequest);
        _rbac.Bind("ada", "team-2499", Topic);

        Assert.Empty(await GetAsync(Ada));
        Assert.Equal(Kinds + PermissionCache.MaxNewReviewsPerRequest, _rbac.Reviews.Count);
        Assert.Single(await GetAsync(Ada));
    }

    [Fact]
    public async Task New_binding_is_found_in_the_background_at_a_limited_rate()
    {
        await _refresher.StartAsync(CancellationToken.None);
        Assert.Empty(await GetAsync(Ada));
        _rbac.Bind("ada", "team-120", Topic);
        _time.Advance(TimeSpan.FromMinutes(1));
        _rbac.Reviews.Clear();

        Assert.Empty(await GetAsync(Ada));
        for (var second = 1; second <= 4; second++)
        {
            var expected = Kinds + (second * DenialRefresher.ReviewsPerSecond);
            using var deadline = new CancellationTokenSource(HostedConsole.Deadline);
            while (_rbac.Reviews.Count < expected)
                await Task.Delay(TimeSpan.FromMilliseconds(5), TimeProvider.System, deadline.Token);
            Assert.Equal(expected, _rbac.Reviews.Count);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal([new ReadGrant(Topic, "team-120")], await GetAsync(Ada));
        await _refresher.StopAsync(CancellationToken.None);
    }

    public void Dispose()
    {
        _refresher.Dispose();
        _meters.Dispose();
    }

    private Task<List<ReadGrant>> GetAsync(UserIdentity user) => _cache.GetGrantsAsync(user, CancellationToken.None);

    private sealed class Candidates : IGrantCandidates
    {
        private readonly List<ReadGrant> _namespaced = [];

        public ImmutableArray<ReadGrant> ClusterWide { get; } =
        [.. ResourceKinds.All.Select(kind => new ReadGrant(kind.Name, null))];

        public IReadOnlyList<ReadGrant> ListNamespaced() => _namespaced;

        public void AddNamespaces(int count) =>
            _namespaced.AddRange(
                Enumerable.Range(_namespaced.Count, count).Select(number => new ReadGrant(Topic, $"team-{number}"))
            );
    }
}
