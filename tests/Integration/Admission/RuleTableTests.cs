using System.Diagnostics;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>
/// Sends the examples of the rule unit tests to a real API server with kubectl, and checks that the same messages reach
/// the user.
/// </summary>
[Collection(AdmissionCollection.Name)]
[Trait("Category", "Soak")]
public sealed class RuleTableTests(AdmissionApiServer server, ITestOutputHelper output)
{
    private static readonly ApplyOptions Author = new("rule-table");

    private static readonly TimeSpan WatchDelayTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The number of concurrent dry runs. It is low because each one is a kubectl process.</summary>
    private const int Concurrency = 3;

    /// <summary>
    /// The rules whose examples cannot be sent. API servers drop a null value, and a typed resource cannot hold an
    /// object in its place. <see cref="AdmissionTests"/> sends such an object.
    /// </summary>
    private static readonly string[] UnsendableRules = ["KT-27"];

    /// <summary>All examples except those that cannot be sent or depend on a fixed time.</summary>
    private static readonly RuleExample[] Examples =
    [
        .. RuleCases
            .All.Where(ruleCase => ruleCase.Bad.Time is null && !UnsendableRules.Contains(ruleCase.Id))
            .SelectMany(ruleCase =>
                new[] { new RuleExample(ruleCase, IsBad: true), new RuleExample(ruleCase, IsBad: false) }
            ),
    ];

    [SkippableFact]
    public async Task Every_rule_reports_its_bad_example_and_allows_its_good_example()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        var outcomes = new List<(RuleExample Example, string? Outcome)>();
        var mismatches = new List<string>();
        var examples = Examples.ToLookup(example => example.LiveResources.Any());

        foreach (var (example, response) in await DryRunCreatesAsync([.. examples[false]]))
            Add(example, response);
        foreach (
            var similarExamples in examples[true]
                .GroupBy(example =>
                    string.Join('\n', LiveObjectsFor(example).Select(resource => resource.Json.GetRawText()))
                )
        )
        {
            foreach (var (example, response) in await DryRunGroupAsync([.. similarExamples]))
                Add(example, response);
        }

        foreach (
            var rule in outcomes
                .GroupBy(outcome => outcome.Example.Case.Id)
                .OrderBy(rule => rule.Key, StringComparer.Ordinal)
        )
            output.WriteLine(
                $"{rule.Key, -7} bad: {Summarize(rule.Where(outcome => outcome.Example.IsBad)), -40} good: "
                    + $"{Summarize(rule.Where(outcome => !outcome.Example.IsBad))}"
            );
        Assert.True(mismatches.Count == 0, string.Join('\n', mismatches));
        var passed = outcomes.Where(outcome => outcome.Outcome == "passed").Select(outcome => outcome.Example.Case.Id);
        Assert.Empty(
            ResourceKinds
                .All.SelectMany(kind => RuleSet.Of(kind.Type.Kind))
                .Select(rule => rule.Info.Id)
                .Except(passed)
                .Except(UnsendableRules)
        );

        void Add(RuleExample example, KubectlResponse response)
        {
            outcomes.Add((example, example.Classify(response)));
            if (outcomes[^1].Outcome is null)
                mismatches.Add($"{example}: {response}");
        }
    }

    private static string Summarize(IEnumerable<(RuleExample Example, string? Outcome)> outcomes) =>
        string.Join(
            ", ",
            outcomes.CountBy(outcome => outcome.Outcome ?? "WRONG").Select(outcome => $"{outcome.Value} {outcome.Key}")
        );

    /// <summary>
    /// Creates the examples that need no other resource in one kubectl dry run. kubectl names the file of each rejected
    /// object, but does not say which object a warning belongs to.
    /// </summary>
    private async Task<IEnumerable<(RuleExample Example, KubectlResponse Response)>> DryRunCreatesAsync(
        RuleExample[] examples
    )
    {
        using var folder = new TempFolder("rule-table");
        var files = examples.Select((_, number) => folder.File($"{number:000}.json")).ToArray();
        foreach (var (file, example) in files.Zip(examples))
            await File.WriteAllTextAsync(file, ToJson(example.New!));

        var run = await server.Kubectl.RunAsync(
            default,
            ["create", "--dry-run=server", "--validate=false", .. files.SelectMany(file => new[] { "-f", file })]
        );

        var lines = run.Error.Split('\n');
        var warnings = string.Join('\n', lines.Where(line => line.StartsWith("Warning: ", StringComparison.Ordinal)));
        var rejections = files
            .Select(file => lines.FirstOrDefault(line => line.Contains(file, StringComparison.Ordinal)))
            .ToArray();
        Assert.True(
            run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length
                == rejections.Count(rejection => rejection is null),
            run.Error
        );
        return examples.Zip(rejections, (example, rejection) => (example, new KubectlResponse(rejection, warnings)));
    }

    /// <summary>
    /// Runs examples that need the same live resources. The writes are dry runs, so several can run concurrently.
    /// </summary>
    private async Task<List<(RuleExample Example, KubectlResponse Response)>> DryRunGroupAsync(
        RuleExample[] similarExamples
    )
    {
        var responses = new List<(RuleExample Example, KubectlResponse Response)>();
        foreach (var resource in LiveObjectsFor(similarExamples[0]))
            await ApplyAsync(resource);
        try
        {
            foreach (var batch in similarExamples.Chunk(Concurrency))
                responses.AddRange(batch.Zip(await Task.WhenAll(batch.Select(DryRunWithRetryAsync))));
            return responses;
        }
        finally
        {
            foreach (var resource in similarExamples[0].LiveResources)
                await DeleteAsync(ResourceManifest.Of(resource, useWebhook: false));
        }
    }

    /// <summary>
    /// Retries the dry run until the response is as expected or the timeout expires, because the webhook's watch sees
    /// new resources with a delay.
    /// </summary>
    private async Task<KubectlResponse> DryRunWithRetryAsync(RuleExample example)
    {
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            var run = await DryRunAsync(example);
            var response = new KubectlResponse(run.ExitCode == 0 ? null : run.Error, run.Error);
            if (example.Classify(response) is not null || Stopwatch.GetElapsedTime(started) > WatchDelayTimeout)
                return response;
        }
    }

    private static IEnumerable<KubeObject> LiveObjectsFor(RuleExample example) =>
        example.LiveResources.Select(resource => ResourceManifest.Of(resource, useWebhook: example.New is null));

    private Task<ToolRun> DryRunAsync(RuleExample example) =>
        example.New is { } desired
            ? server.Kubectl.RunAsync(
                ToJson(desired),
                default,
                example.Old is null ? "create" : "replace",
                "--dry-run=server",
                "--validate=false",
                "-f",
                "-"
            )
            : server.Kubectl.RunAsync(
                default,
                "delete",
                $"{ResourceKinds.Get(example.Old!.Kind).Type}",
                example.Old.Metadata.Name,
                "--namespace",
                example.Old.Metadata.Namespace,
                $"--cascade={(example.OrphansDependents ? "orphan" : "background")}",
                "--dry-run=server"
            );

    private async Task ApplyAsync(KubeObject resource)
    {
        await server.Api.ApplyAsync(resource, Author, default);
        if (resource.At("status") is not null)
            await server.Api.ApplyStatusAsync(resource, Author, default);
    }

    /// <summary>Deletes a resource even if it has deletion protection.</summary>
    private async Task DeleteAsync(KubeObject resource)
    {
        await server.Api.ApplyAsync(resource, Author, default);
        await server.Api.DeleteAsync(resource.Key, null, default);
    }

    private static string ToJson(Resource resource) => ResourceManifest.Of(resource).Json.GetRawText();
}
