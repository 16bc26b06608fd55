using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class RebalanceApplyCommandTests : IDisposable
{
    /// <summary>The suffix that the command adds to a value.</summary>
    private static readonly string Suffix = $":20260301-150000-{Cluster(null).ResourceVersion}";

    private readonly CliHarness _harness = new();
    private readonly List<string> _requests = [];

    public RebalanceApplyCommandTests()
    {
        _harness.Kubernetes.Add(Cluster(null));
        _harness.Kubernetes.OnApply = (desired, manager) =>
        {
            _requests.Add($"{manager}: {desired.Annotation(MetadataKeys.Rebalance)}");
            return Cluster(desired.Annotation(MetadataKeys.Rebalance));
        };
    }

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("", "--yes")]
    [InlineData("y\n")]
    public async Task Apply_requests_a_rebalance_and_reports_progress_until_it_is_done(
        string input,
        params string[] options
    )
    {
        _harness.Input = input;
        _harness.Kubernetes.SendWatchEvent(
            WatchEventType.Modified,
            Cluster($"drain=0{Suffix}", "move partitions off broker 0: 1 of 3 partitions moved")
        );
        Complete($"drain=0{Suffix}");

        var result = await ApplyAsync(["--drain", "0", .. options]);

        Assert.Equal([$"gitopskafka-cli: drain=0{Suffix}"], _requests);
        Assert.Equal(0, result.Code);
        Assert.EndsWith(
            "move partitions off broker 0: 1 of 3 partitions moved\nrebalance complete\n",
            result.Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Apply_requests_nothing_without_confirmation()
    {
        Assert.Equal(1, (await ApplyAsync("--drain", "0")).Code);
        Assert.Empty(_requests);
    }

    [Fact]
    public async Task Apply_resumes_watching_the_same_request_and_rejects_a_different_one()
    {
        _harness.Kubernetes.Add(Cluster("drain=0"));
        Complete("drain=0");

        Assert.StartsWith(
            "error: another rebalance (drain=0) is already requested",
            (await ApplyAsync("--fill", "2", "--yes")).Error,
            StringComparison.Ordinal
        );
        Assert.Equal(new CliResult(0, "", "rebalance complete\n"), await ApplyAsync("--drain", "0"));
        Assert.Empty(_requests);
    }

    [Fact]
    public async Task Value_that_has_already_run_is_not_a_pending_request()
    {
        _harness.Kubernetes.Add(Cluster("drain=0"));
        _harness.Kubernetes.Add(SucceededRecord("drain=0"));
        Complete($"drain=0{Suffix}");

        Assert.Equal(0, (await StatusAsync()).Code);
        Assert.Equal(0, (await ApplyAsync("--drain", "0", "--yes")).Code);
        Assert.Equal([$"gitopskafka-cli: drain=0{Suffix}"], _requests);
    }

    [Fact]
    public async Task Apply_stops_waiting_when_the_rebalance_is_stalled()
    {
        _harness.Kubernetes.SendWatchEvent(
            WatchEventType.Modified,
            Cluster($"drain=0{Suffix}", "broker 0 cannot go", "BrokersCannotBeDrained")
        );

        var result = await ApplyAsync("--drain", "0", "--yes");

        Assert.Equal(2, result.Code);
        Assert.StartsWith(
            "error: broker 0 cannot go; the request stays pending",
            result.Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Withdrawn_request_is_not_reported_as_done()
    {
        _harness.Kubernetes.SendWatchEvent(WatchEventType.Modified, Cluster(null));

        Assert.Equal(
            new CliResult(
                2,
                "",
                "error: the rebalance annotation was removed: the rebalance was canceled, or you may not "
                    + "read the KafkaOperation with its result\n"
            ),
            await ApplyAsync("--drain", "0", "--yes")
        );
    }

    [Fact]
    public async Task Interrupted_apply_reports_that_the_worker_continues()
    {
        using var stop = new CancellationTokenSource();
        await stop.CancelAsync();

        var result = await _harness.RunAsync(stop.Token, "rebalance", "apply", "orders", "-n", "streaming", "--yes");

        Assert.Equal(130, result.Code);
        Assert.StartsWith("stopped watching, but the rebalance continues", result.Error, StringComparison.Ordinal);
        Assert.Equal([$"gitopskafka-cli: all{Suffix}"], _requests);
    }

    [Fact]
    public async Task Unknown_brokers_are_rejected() =>
        Assert.Equal(
            new CliResult(2, "", "error: broker 7 not found; the live brokers are 0, 1, 2\n"),
            await ApplyAsync("--drain", "7", "--yes")
        );

    [Fact]
    public async Task Status_prints_the_progress_from_the_cluster_status()
    {
        Assert.Equal(new CliResult(0, "", "no rebalance is in progress\n"), await StatusAsync());

        _harness.Kubernetes.Add(Cluster("all", "12 of 40 partitions moved"));

        Assert.Equal(new CliResult(1, "all: reconciling, 12 of 40 partitions moved\n", ""), await StatusAsync());
    }

    /// <summary>Stores the result of a value after the earlier events, and then removes the annotation.</summary>
    private void Complete(string value)
    {
        var completed = Cluster(null);
        _harness.Kubernetes.OnWatchEvent = change =>
        {
            if (ReferenceEquals(change.Object, completed))
                _harness.Kubernetes.Add(SucceededRecord(value));
        };
        _harness.Kubernetes.SendWatchEvent(WatchEventType.Modified, completed);
    }

    private static KubeObject SucceededRecord(string value)
    {
        var request = ClusterRequest.Rebalance.FindAnnotated(Cluster(value))! with
        {
            KnownResult = new KafkaOperationStatus { Phase = OperationPhase.Succeeded },
        };
        return RecordPlanning.Open(request, latest: null, new RequestOrigin("kubectl", null, "ada"))!.Record.ToObject();
    }

    /// <summary>Returns a live cluster with the given rebalance request.</summary>
    /// <param name="message">The worker's progress message, or null if no worker is processing the request.</param>
    /// <param name="failure">The reason why the worker gave up.</param>
    private static KubeObject Cluster(string? request, string? message = null, string? failure = null) =>
        new World()
            .Has(World.Cluster(), json =>
            {
                if (request is not null)
                    json["metadata"]!["annotations"]![MetadataKeys.Rebalance] = request;
                json["status"]!["conditions"] = message is null
                    ? new JsonArray(Condition("Ready", "True", "AllNodesReady", "6 nodes are ready"))
                    : new JsonArray(
                        Condition("Ready", failure is null ? "Unknown" : "False", failure ?? "Progressing", message),
                        Condition(
                            failure is null ? "Reconciling" : "Stalled",
                            "True",
                            failure ?? "Progressing",
                            message
                        )
                    );
            })
            .GetLive(World.OrdersCluster);

    private static JsonObject Condition(string type, string status, string reason, string message) =>
        new()
        {
            ["type"] = type,
            ["status"] = status,
            ["reason"] = reason,
            ["message"] = message,
        };

    private Task<CliResult> ApplyAsync(params string[] options) =>
        _harness.RunAsync(["rebalance", "apply", "orders", "-n", "streaming", .. options]);

    private Task<CliResult> StatusAsync() => _harness.RunAsync("rebalance", "status", "orders", "-n", "streaming");
}
