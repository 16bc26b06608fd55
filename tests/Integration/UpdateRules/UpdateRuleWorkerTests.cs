using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.UpdateRules;

/// <summary>Commits the edits of <see cref="UpdateRuleTests"/> to real Git, for the worker to apply.</summary>
[Trait("Category", "Soak")]
public sealed class UpdateRuleWorkerTests(ITestOutputHelper output) : IAsyncLifetime
{
    private static readonly TimeSpan OutcomeTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The edits that the planner stops for a reason of its own, before any worker sends them.</summary>
    private static readonly Dictionary<string, string> Blocks = new()
    {
        ["KB-15"] = "ApprovalRequired",
        ["KC-030"] = "ApprovalRequired",
        ["KC-068"] = "ApprovalRequired",
        ["KG-05"] = "ResetIdReused",
    };

    private readonly LivePlatform _platform = new()
    {
        ExtraArguments = [.. UnreachableServers()],
        WorkerArguments = ["--Worker:DependencyTimeout=00:00:05"],
    };

    public Task InitializeAsync() => _platform.InitializeAsync();

    public Task DisposeAsync() => _platform.DisposeAsync();

    [SkippableFact]
    public async Task Commit_is_denied_or_applied_with_the_messages_that_kubectl_prints()
    {
        Skip.If(_platform.SkipReason is not null, _platform.SkipReason);
        await Task.WhenAll(_platform.Reconciler.StopAsync(default), _platform.Worker.StopAsync(default));
        var scenario = new UpdateScenario(_platform.Kubectl, _platform.Api);
        await scenario.CreateLiveResourcesAsync();
        await SettleClustersAsync();
        var reports = await scenario.EditWithKubectlAsync();

        await _platform.WorkingCopy.CommitAndPushAsync(UpdateScenario.Files, "Violate every update rule", default);
        await _platform.Reconciler.StartAsync(default);
        foreach (var example in UpdateExample.All)
        {
            var published = await _platform.Events.WaitForAsync<PlatformEvent>(
                data => data.About == example.Key && RuleReport.OfEvent(data) is not null,
                $"the change of {example.Key}"
            );
            Assert.Equal($"{example.Predictable(reports[example])}", $"{RuleReport.OfEvent(published)}");
        }

        await _platform.Worker.StartAsync(default);
        var started = Stopwatch.GetTimestamp();
        var problems = new Dictionary<UpdateExample, string?>();
        // KC-063 reads the racks of the nodes from the status, which the worker rewrites, and no node runs here.
        // KC-134 needs a field of Services that this API server lacks.
        foreach (var example in UpdateExample.All.Where(example => example.Case.Id is not ("KC-063" or "KC-134")))
        {
            while (
                (problems[example] = await FindProblemAsync(example, reports[example])) is not null
                && Stopwatch.GetElapsedTime(started) < OutcomeTimeout
            )
                await Task.Delay(TimeSpan.FromSeconds(1));
        }

        var remaining = problems.Where(problem => problem.Value is not null).ToList();
        Assert.True(remaining.Count == 0, string.Join('\n', remaining));
    }

    /// <summary>Points every server of the examples at a closed port, because the edits need none of them.</summary>
    private static IEnumerable<string> UnreachableServers()
    {
        var address = UpdateExample.ClosedPort.Address;
        foreach (var example in UpdateExample.All)
        {
            foreach (var cluster in new[] { "prod", "dev", "staging" })
                yield return $"--Kafka:Bootstrap:KafkaCluster/{example.Namespace}/{cluster}={address}";
            yield return $"--Kafka:Bootstrap:KafkaConnect/{example.Namespace}/etl=http://{address}";
            yield return $"--Kafka:Registries:SchemaRegistry/{example.Namespace}/shop=http://{address}";
        }
    }

    /// <summary>The reconciler withholds a denied change of a cluster whose previous change looks unfinished.</summary>
    private async Task SettleClustersAsync()
    {
        foreach (
            var live in (
                await _platform.Api.ListAsync(ResourceKinds.Get("KafkaCluster").Type, null, null, default)
            ).Items
        )
        {
            var status = live.ToApplyPatch("status", new JsonObject { ["observedGeneration"] = live.Generation });
            await _platform.Api.ApplyStatusAsync(status, new ApplyOptions("settled"), default);
        }
    }

    /// <returns>Null if the outcome and the live resource agree with what kubectl printed.</returns>
    private async Task<string?> FindProblemAsync(UpdateExample example, RuleReport expected)
    {
        var live = (await _platform.Api.GetAsync(ResourceKinds.ObjectOf(example.Key), default))!;
        var events = _platform
            .Events.All.Select(arrival => arrival.Envelope.Data)
            .Where(data => data.About == example.Key);
        var isApplied = live.Annotation(MetadataKeys.Commit) != UpdateExample.FirstCommit.Sha;
        var conditions = live.At("status", "conditions")?.Deserialize<List<Condition>>(ResourceJson.Options) ?? [];
        var status = string.Join(" | ", conditions.Select(condition => $"{condition.Reason}: {condition.Message}"));
        var block = events.OfType<PlatformEvent.ChangeBlocked>().FirstOrDefault()?.Reason;
        if (Blocks.TryGetValue(example.Case.Id, out var code))
            return !isApplied && block?.Code == code ? null : $"was not blocked with {code}: {block} {status}";
        if (expected.Denials.Count == 0)
            return isApplied ? null : $"was not applied: {block} {status}";
        if (isApplied)
            return "was applied";

        // The planner blocks some edits itself. The status then has its explanation, and the event has the denials.
        var failure = events.OfType<PlatformEvent.ChangeFailed>().FirstOrDefault()?.Message;
        IReadOnlyList<string> messages = block is null ? expected.Denials : [block.Explanation];
        if (block is null && !messages.All(message => failure?.Contains(message, StringComparison.Ordinal) == true))
            return $"failed with: {failure}";
        // The status of a resource without a parent reports only that.
        var lacksParent = conditions.Exists(condition => condition.Reason == "ClusterNotFound");
        if (!lacksParent && !messages.All(message => status.Contains(message, StringComparison.Ordinal)))
            return $"has the status: {status}";
        output.WriteLine($"{example}: {block?.Code ?? "denied by the webhook"}");
        return null;
    }
}
