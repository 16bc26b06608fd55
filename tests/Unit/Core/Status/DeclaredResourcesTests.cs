using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Status;

public sealed class DeclaredResourcesTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch.AddHours(1);

    private readonly World _world = new World().HasInGit(World.Topic("orders"));
    private DeclaredResources? _declared;
    private KubeObject? _source;

    [Fact]
    public void New_resource_is_progress_for_a_minute()
    {
        Assert.Empty(MissingAt(0));
        Assert.Empty(MissingAt(59));
        Assert.Equal(["ResourceNotCreated orders"], MissingAt(60));

        _world.Has(World.Topic("orders"));

        Assert.Empty(MissingAt(61));
    }

    [Fact]
    public void Deleted_resource_is_missing_after_ten_seconds_until_Git_removes_it()
    {
        _world.Has(World.Topic("orders"));
        Assert.Empty(MissingAt(0));
        _world.Lacks(ResourceKinds.Get("KafkaTopic").Type, "orders");

        Assert.Empty(MissingAt(100));
        Assert.Equal(["ResourceDeleted orders"], MissingAt(110));

        _world.RemoveFromGit(World.Topic("orders").Key);

        Assert.Empty(MissingAt(111));
    }

    [Fact]
    public void Only_a_creation_of_the_same_or_an_earlier_commit_extends_the_deadline()
    {
        _world.HasInGit(World.Topic("invoices"));
        Assert.Empty(MissingAt(0));
        _world.Has(World.Topic("invoices"));
        Assert.Empty(MissingAt(50));
        _world.HasInGit(World.Topic("refunds"));
        Assert.Empty(MissingAt(100));
        _world.Has(World.Topic("refunds"));

        Assert.Empty(MissingAt(105));
        Assert.Equal(["ResourceNotCreated orders"], MissingAt(110));
    }

    [Fact]
    public void Blocked_creation_is_missing_immediately_and_gets_a_new_deadline_afterward()
    {
        var paused = PlanPolicy.Default with { IsPaused = true };

        Assert.Equal(["Paused orders"], MissingAt(0, paused));
        Assert.Equal(["Paused orders"], MissingAt(600, paused));
        Assert.Empty(MissingAt(605));
    }

    [Fact]
    public void Dependent_of_a_starting_cluster_is_progress()
    {
        _world.Has(World.Cluster(), cluster =>
        {
            cluster["metadata"]!["generation"] = 1;
            cluster["status"] = JsonNode.Parse("""{"conditions": [{"type": "Ready", "status": "Unknown"}]}""");
        });

        Assert.Empty(MissingAt(0));
        Assert.Empty(MissingAt(600));
    }

    [Fact]
    public void Resource_of_an_applied_commit_was_deleted_while_no_reconciler_was_running()
    {
        var source = new JsonObject
        {
            ["metadata"] = new JsonObject { ["name"] = "platform" },
            ["status"] = new JsonObject { ["appliedCommit"] = World.Commit.Sha },
        };
        _source = KubeObject.Of(ResourceKinds.Sources, source);

        Assert.Empty(MissingAt(0));
        Assert.Equal(["ResourceDeleted orders"], MissingAt(10));
    }

    [Fact]
    public void Applied_commit_does_not_count_for_another_generation_of_the_source()
    {
        var source = new JsonObject
        {
            ["metadata"] = new JsonObject { ["name"] = "platform", ["generation"] = 2 },
            ["status"] = new JsonObject { ["appliedCommit"] = World.Commit.Sha, ["observedGeneration"] = 1 },
        };
        _source = KubeObject.Of(ResourceKinds.Sources, source);
        var applied = new GitSourceStatus { ObservedGeneration = 1, AppliedCommit = World.Commit.Sha };

        Assert.Empty(MissingAt(0));
        Assert.Empty(MissingAt(10));
        Assert.Null(SourceStatus.Next(applied, 2, Report([]), Start)!.AppliedCommit);
    }

    [Theory]
    [InlineData(MissingResources.Deleted, "Ready=False Reconciling=True ResourcesHealthy=False")]
    [InlineData(MissingResources.NotCreated, "Ready=True ResourcesHealthy=False")]
    public void Source_reports_missing_resources_until_they_exist(string reason, string conditions)
    {
        var missing = SourceStatus.Next(null, 1, Report([Group("streaming", reason, 3)]), Start)!;
        var repeated = SourceStatus.Next(missing, 1, Report([Group("streaming", reason, 3)]), Start.AddHours(1));
        var recovered = SourceStatus.Next(missing, 1, Report([]), Start)!;

        Assert.Equal((conditions, 3), (ConditionsOf(missing), missing.MissingCount));
        Assert.Same(missing, repeated);
        Assert.Equal("Ready=True ResourcesHealthy=True", ConditionsOf(recovered));
        Assert.Null(recovered.Missing);
        Assert.Null(recovered.MissingCount);
    }

    [Fact]
    public void Unreadable_source_does_not_know_whether_its_resources_exist()
    {
        var ready = SourceStatus.Next(null, 1, Report([]), Start);
        var error = new BlockReason("Unreachable", "the server cannot be reached");

        var running = SourceStatus.Next(ready, 1, Report([]) with { Error = error }, Start)!;
        var restarted = SourceStatus.Next(ready, 1, new SourceReport { Error = error }, Start)!;

        Assert.Equal("Ready=False Reconciling=True ResourcesHealthy=Unknown", ConditionsOf(running));
        Assert.Equal("Ready=False Reconciling=True ResourcesHealthy=Unknown", ConditionsOf(restarted));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(80)]
    [InlineData(10_000)]
    public void Status_of_ten_thousand_missing_resources_is_small(int namespaces)
    {
        var groups = Enumerable
            .Range(0, namespaces)
            .Select(number => Group($"{number}".PadLeft(63, 'n'), MissingResources.Deleted, 10_000 / namespaces));

        var status = SourceStatus.Next(null, 1, Report([.. groups]), Start)!;

        Assert.Equal(10_000, status.MissingCount);
        Assert.Equal(Math.Min(namespaces, 100), status.Missing!.Count(group => group.Names.Count > 0));
        Assert.InRange(JsonSerializer.Serialize(status, ResourceJson.Options).Length, 0, 100_000);
    }

    private static MissingResources Group(string @namespace, string reason, int count) =>
        new()
        {
            Namespace = @namespace,
            Kind = "KafkaTopic",
            Reason = reason,
            Since = Start,
            Count = count,
            Names = [.. Enumerable.Range(0, count).Select(number => $"{number}".PadLeft(253, 't'))],
        };

    private static string ConditionsOf(GitSourceStatus status) =>
        string.Join(' ', status.Conditions.Select(condition => $"{condition.Type}={condition.Status}"));

    private SourceReport Report(ImmutableArray<MissingResources> missing) =>
        new()
        {
            Latest = _world.Revision,
            Active = _world.Revision,
            Missing = missing,
        };

    private List<string> MissingAt(int second, PlanPolicy? policy = null)
    {
        var now = Start.AddSeconds(second);
        var plan = _world.Plan(policy);
        _declared = _declared?.Next(_world.Revision, plan, _world.Observed, now)
            ?? DeclaredResources.First(_source, _world.Revision, plan, _world.Observed, now);
        return [.. _declared.Missing.SelectMany(group => group.Names.Select(name => $"{group.Reason} {name}"))];
    }
}
