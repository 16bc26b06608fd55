using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Feedback;

/// <summary>Tests when a resource that is written but not ready fails its commit, with the default timeouts.</summary>
public sealed class ProgressDeadlineTests
{
    private static readonly PodProblem Crash = new("PodFailing", "pod orders-0 keeps failing", "see kubectl logs");

    private static readonly DesiredResource Restore = World.Manifest(
        "KafkaRestore",
        "r",
        """ "clusterRef":{"name":"orders"},"backupRef":{"name":"nightly"} """
    );

    private readonly FakeTimeProvider _time = new();
    private readonly ProgressAssessor _assessor;
    private readonly World _world = new();
    private int _version;

    public ProgressDeadlineTests() => _assessor = new ProgressAssessor(_time, new FeedbackOptions());

    [Theory]
    [InlineData("KafkaCluster", "Progressing")]
    [InlineData("KafkaCluster", "NodesNotReady")]
    [InlineData("KafkaConnect", "NodesNotReady")]
    [InlineData("SchemaRegistry", "NodesNotReady")]
    [InlineData("RestProxy", "NodesNotReady")]
    [InlineData("KafkaRestore", "NodesNotReady")]
    public void Crashing_pod_fails_the_commit_with_its_cause_until_it_runs(string kind, string reason)
    {
        DesiredResource[] all = [World.Cluster(), World.Connect(), World.Registry(), World.Proxy(), Restore];
        var resource = all.Single(candidate => candidate.Key.Kind == kind);

        // Each restart changes the message, and some hide the cause.
        for (var minute = 0; minute < 5; minute++)
        {
            Reports(resource, new Health.Progressing(reason, $"attempt {minute}"), minute % 2 == 0 ? [Crash] : []);
            Assert.Equal("pending", AssessAndWait(minutes: 1));
        }

        Reports(resource, new Health.Progressing(reason, "0 of 3 pods are ready"), Crash);
        Assert.Equal("DeadlineExceeded: pod orders-0 keeps failing; next step: see kubectl logs", AssessAndWait());
        var live = _world.Observed.Find(resource.Manifest.Key)!;
        Assert.Equal("See kubectl logs.", Assert.Single(ResourceFindings.Of(live)).Remedy);

        Reports(resource, new Health.Ready("AllNodesReady", "ready"));
        Assert.Equal("applied", AssessAndWait());
    }

    [Theory]
    [InlineData("NodesNotReady", 10, "10m")]
    [InlineData("TasksNotReady", 10, "10m")]
    [InlineData("ConnectionNotReady", 10, "10m")]
    [InlineData("NotMadeYet", 10, "10m")]
    [InlineData("Progressing", 60, "1h")]
    [InlineData("JobRunning", 60, "1h")]
    public void Status_that_stops_changing_fails_with_its_message(string reason, int minutes, string timeout)
    {
        Reports(World.Connect(), new Health.Progressing(reason, "the step"));

        Assert.Equal("pending", AssessAndWait(minutes - 1));
        Assert.Equal("pending", AssessAndWait(minutes: 1));
        Assert.Equal($"DeadlineExceeded: no progress for {timeout}: the step", AssessAndWait());
    }

    [Fact]
    public void Alternating_messages_are_no_progress()
    {
        for (var minute = 0; minute <= 10; minute++)
        {
            Reports(World.Connect(), new Health.Progressing("NodesNotReady", $"{minute % 2} of 2 workers are ready"));
            Assert.Equal("pending", AssessAndWait(minutes: 1));
        }

        Assert.StartsWith("DeadlineExceeded", AssessAndWait(), StringComparison.Ordinal);
    }

    [Fact]
    public void Resource_that_no_worker_reports_fails()
    {
        _world.Has(World.Topic(), json => json.Remove("status"));

        Assert.Equal("pending", AssessAndWait(minutes: 5));
        Assert.Contains("no result was reported", AssessAndWait(), StringComparison.Ordinal);
    }

    [Fact]
    public void Long_rolling_restart_and_the_topic_that_waits_for_it_do_not_fail()
    {
        _world.HasInGit(World.Cluster());
        Reports(World.Topic(), new Health.Retrying("KafkaUnreachable", "waiting for the cluster"));

        for (var node = 0; node < 30; node++)
        {
            Reports(World.Cluster(), new Health.Progressing("Progressing", $"restarting node {node}"));
            // The plan has the objects that the worker has not applied yet.
            var plan = Planner.Plan(_world.Revision, _world.Observed, PlanPolicy.Default, includeInProgress: true);
            Assert.Contains(plan.Changes, change => change.IsInProgress && OpenChange.WritesObjects(change));
            plan = plan with { Changes = plan.Changes.RemoveAll(change => !change.IsInProgress) };
            Assert.Equal("pending", AssessAndWait(minutes: 45, plan));
            Assert.Equal("pending", AssessAndWait(plan: plan));
        }
    }

    [Fact]
    public void Held_topic_waits_as_long_as_its_restore_advances()
    {
        Reports(World.Topic(), new Hold(Restore.Key, $"waiting for {Restore.Key} to complete").ToHealth());

        for (var round = 0; round < 10; round++)
        {
            Reports(Restore, new Health.Progressing("JobRunning", "restoring the records"));
            Assert.Equal("pending", AssessAndWait(minutes: 50));
            Assert.Equal("pending", AssessAndWait());
        }

        Reports(Restore, new Health.Ready("RestoreCompleted", "restored"));
        AssessAndWait(minutes: 10);
        Assert.StartsWith("DeadlineExceeded", AssessAndWait(), StringComparison.Ordinal);
    }

    [Fact]
    public void Paused_rolling_restart_has_no_deadline()
    {
        var cluster = World.Cluster();
        Reports(cluster, new Health.Progressing("Progressing", "waiting for the pause to end"));
        _world.Annotate(cluster.Manifest.Key.Type, "orders", "gitopskafka.io/paused", "true");

        AssessAndWait(minutes: 10_000);

        Assert.Equal("pending", AssessAndWait());
    }

    [Fact]
    public void Later_commit_does_not_hide_a_pod_that_never_starts()
    {
        Reports(World.Connect(), new Health.Progressing("NodesNotReady", "0 of 2 workers are ready"), Crash);

        Assert.Equal("pending", AssessAndWait(minutes: 2));
        Assert.Equal("applied", AssessAndWait(minutes: 3, sha: "later"));
        Assert.StartsWith("DeadlineExceeded: pod", AssessAndWait(sha: "later"), StringComparison.Ordinal);
    }

    [Fact]
    public void Unknown_state_is_no_recovery()
    {
        Reports(World.Connector(), new Health.Unknown("ConnectUnreachable", "Kafka Connect does not respond"));

        var progress = _assessor.Assess(new PlannedRevision(_world.Revision, new Plan("", [])), _world.Observed);

        Assert.Contains(progress.Unsettled, key => key == World.Connector().Key);
    }

    /// <summary>Writes a status as the worker does.</summary>
    private void Reports(DesiredResource resource, Health health, params PodProblem[] problems)
    {
        var status = new { ObservedGeneration = 1, Conditions = Conditions.Next([], health, 1, _time.GetUtcNow()) };
        var json = PodCauses.AddTo(JsonSerializer.SerializeToElement(status, ResourceJson.Options), problems);
        _world.Has(resource, live =>
        {
            live["metadata"]!["resourceVersion"] = $"{++_version}";
            live["status"] = JsonObject.Create(json);
        });
    }

    private string AssessAndWait(int minutes = 0, Plan? plan = null, string? sha = null)
    {
        var revision = _world.Revision with { Commit = World.Commit with { Sha = sha ?? World.Commit.Sha } };
        var progress = _assessor.Assess(new PlannedRevision(revision, plan ?? new Plan("", [])), _world.Observed);
        _time.Advance(TimeSpan.FromMinutes(minutes));
        if (progress.Problems is [var problem, ..])
            return $"{problem.Reason}: {problem.Message}";
        return progress.Unfinished.Count == 0 ? "applied" : "pending";
    }
}
