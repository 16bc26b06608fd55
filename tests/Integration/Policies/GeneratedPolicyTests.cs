using System.Net.Http.Headers;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using Results = System.Collections.Generic.Dictionary<string, GitOpsKafka.Tests.Integration.Policies.PolicyResult>;

namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>
/// Sends generated manifests through <c>validate</c>, Git and an API server, and compares the results with each other
/// and with Kafka's effective configuration.
/// </summary>
public sealed class GeneratedPolicyTests(ITestOutputHelper output)
{
    private static readonly string[] Rules = ["PO-02", "PO-03", "PO-04", "PO-05", "PO-07", "PO-09", "PO-10"];

    /// <summary>Each seed has other broker defaults, and therefore its own brokers.</summary>
    [SkippableTheory]
    [Trait("Category", "Soak")]
    [InlineData(2)]
    [InlineData(3)]
    public Task Every_path_gives_500_manifests_the_same_result(int seed) => RunAsync(new PolicyScenario(seed, 500));

    private async Task RunAsync(PolicyScenario scenario)
    {
        var platform = new LivePlatform
        {
            BrokerCount = PolicyScenario.Brokers,
            BrokerConfig = new Dictionary<string, string>(scenario.Defaults)
            {
                ["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                ["super.users"] = "User:ANONYMOUS",
            },
        };
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        output.WriteLine($"Defaults: {string.Join(", ", scenario.Defaults)}");
        var expected = await ValidateAsync(scenario);
        var denials = expected.Values.SelectMany(result => result.Errors.Split(' ')).Where(rule => rule.Length > 0);
        output.WriteLine(
            $"Denied by rule: {string.Join(", ", denials.Order(StringComparer.Ordinal).CountBy(id => id))}"
        );
        Assert.Equal(Rules, denials.Distinct().Order(StringComparer.Ordinal));
        try
        {
            await platform.InitializeAsync();
            await AssertCommitIsRejectedAsync(platform, scenario, expected);
            await CreateClustersAsync(platform, scenario);
            foreach (var manifest in scenario.Manifests)
                AssertSame(manifest, expected[manifest.Name], await CreateAsync(platform, manifest, isDryRun: true));
            await ApplyAsync(platform, scenario, expected);
            await AssertKafkaAgreesAsync(platform, scenario, expected);
        }
        catch
        {
            output.WriteLine(string.Join('\n', platform.Worker?.Log.Split('\n').TakeLast(30) ?? []));
            throw;
        }
        finally
        {
            await platform.DisposeAsync();
        }
    }

    private static async Task<Results> ValidateAsync(PolicyScenario scenario)
    {
        using var folder = new TempFolder("policies");
        foreach (var (file, text) in scenario.ClusterFiles)
        {
            var cluster = folder.CreateFolder(Path.GetFileNameWithoutExtension(file));
            await File.WriteAllTextAsync(Path.Combine(cluster, file), text);
        }

        var results = new Results();
        foreach (var manifest in scenario.Manifests)
        {
            await File.WriteAllTextAsync(folder.File(manifest.File), manifest.Text);
            using var report = new StringWriter();
            var code = await CommandRunner.InvokeAsync(
                ["validate", folder.File(manifest.File), "--among", folder.File(manifest.Cluster), "--output=json"],
                LiveServices.Create() with
                {
                    Console = new CliConsole(report, TextWriter.Null),
                },
                default
            );
            var rules = JsonElement
                .Parse(report.ToString())
                .GetProperty("problems")
                .EnumerateArray()
                .ToLookup(
                    problem => problem.GetProperty("severity").ValueEquals("error"),
                    problem => problem.TryGetProperty("rule", out var rule) ? $"{rule}" : $"{problem}"
                );
            Assert.True(rules[true].All(rule => rule.StartsWith("PO-", StringComparison.Ordinal)), $"{report}");
            results[manifest.Name] = PolicyResult.Of(rules[true], rules[false]);
            Assert.Equal(results[manifest.Name].IsAllowed ? 0 : 1, code);
        }

        return results;
    }

    /// <summary>A commit that contains the clusters is rejected, with an error for each denied manifest.</summary>
    private static async Task AssertCommitIsRejectedAsync(
        LivePlatform platform,
        PolicyScenario scenario,
        Results expected
    )
    {
        // An event lists a limited number of errors, so each commit has only some manifests.
        GeneratedManifest[] previous = [];
        foreach (var manifests in scenario.Manifests.Chunk(25))
        {
            var files = scenario
                .ClusterFiles.Concat(FilesOf(manifests))
                .Concat(previous.Select(manifest => KeyValuePair.Create(manifest.File, (string?)null)));
            var sha = await platform.PushAsync(files.ToDictionary(), "Add the teams");
            var rejected = await platform.Events.WaitForAsync<PlatformEvent.RevisionRejected>(
                found => found.Commit.Sha == sha,
                "the rejection of the commit"
            );
            Assert.Equal(0, rejected.OmittedErrors);
            foreach (var manifest in manifests)
            {
                var own = RulesOf(rejected, manifest.File);
                var exceedsBudget = expected[manifest.Name].Errors.Contains("PO-07", StringComparison.Ordinal);
                var shared = exceedsBudget ? RulesOf(rejected, $"{manifest.Cluster}.yaml") : [];
                var errors = expected[manifest.Name] with { Warnings = "" };
                AssertSame(manifest, errors, PolicyResult.Of(own.Concat(shared), []));
            }

            previous = manifests;
        }

        await platform.PushAsync(previous.ToDictionary(manifest => manifest.File, string? (_) => null), "Remove teams");

        static IEnumerable<string> RulesOf(PlatformEvent.RevisionRejected rejected, string file) =>
            rejected
                .Errors.Where(error => error.StartsWith($"{file}:", StringComparison.Ordinal))
                .SelectMany(PolicyResult.RulesIn);
    }

    private static async Task CreateClustersAsync(LivePlatform platform, PolicyScenario scenario)
    {
        foreach (var team in new[] { "shop", "web" })
            (await platform.Kubectl.RunAsync(default, "create", "namespace", team)).EnsureSuccess();
        foreach (var cluster in scenario.Policies.Keys)
        {
            var notGranted = new GeneratedManifest("KafkaTopic", "shop", "probe", cluster);
            await Eventually.TrueAsync(
                async () =>
                    (await CreateAsync(platform, notGranted, isDryRun: true)).Errors.Contains(
                        "TN-02",
                        StringComparison.Ordinal
                    ),
                $"the webhook to observe the cluster {cluster}"
            );
        }
    }

    /// <summary>Creates some allowed manifests directly, and commits all others to a team's own repository.</summary>
    private static async Task ApplyAsync(LivePlatform platform, PolicyScenario scenario, Results expected)
    {
        var direct = scenario.Manifests.Where((manifest, index) => index % 3 == 0 && expected[manifest.Name].IsAllowed);
        var repository = await platform.Git.CreateRepositoryAsync("teams", default);
        var workingCopy = await repository.CloneAsync(default);
        await workingCopy.CommitAndPushAsync(FilesOf(scenario.Manifests.Except(direct)), "Add the teams", default);
        await using var reconciler = platform.CreateReconciler(repository);
        await reconciler.StartWithoutReadinessAsync(default);
        foreach (var manifest in direct)
            Assert.True((await CreateAsync(platform, manifest, isDryRun: false)).IsAllowed, manifest.Text);

        foreach (var manifest in scenario.Manifests)
        {
            var outcome = await platform.Events.WaitForAsync<PlatformEvent>(
                found =>
                    found.About == manifest.Key
                    && found
                        is PlatformEvent.ChangeApplied
                            or PlatformEvent.ChangeBlocked
                            or PlatformEvent.ChangeFailed,
                $"the outcome of {manifest.Key}",
                TimeSpan.FromMinutes(3)
            );
            if (expected[manifest.Name].IsAllowed)
            {
                Assert.True(outcome is PlatformEvent.ChangeApplied, $"{manifest.Text}{outcome}");
                continue;
            }

            // A block lists only the first violations, and the budget only if nothing else is violated.
            var block = Assert.IsType<PlatformEvent.ChangeBlocked>(outcome).Reason;
            Assert.Equal("PolicyViolated", block.Code);
            Assert.NotEmpty(PolicyResult.RulesIn(block.Explanation));
            Assert.Empty(PolicyResult.RulesIn(block.Explanation).Except(expected[manifest.Name].Errors.Split(' ')));
        }
    }

    private async Task AssertKafkaAgreesAsync(LivePlatform platform, PolicyScenario scenario, Results expected)
    {
        var isAllowed = scenario.Manifests.ToLookup(manifest => expected[manifest.Name].IsAllowed);
        using var oracle = new PolicyOracle(platform.Kafka);
        await oracle.SetDefaultQuotaAsync(scenario.DefaultProducerByteRate);
        await oracle.ReadUsersAsync();
        await oracle.ReadTopicsAsync();
        Assert.Equal(isAllowed[true], scenario.Manifests.Where(oracle.Exists));
        Assert.All(isAllowed[true], manifest =>
            AssertSame(manifest, PolicyResult.Of([], []), FindViolations(manifest))
        );
        var met = isAllowed[true].SelectMany(manifest => Check(manifest).Select(result => result.Rule).Distinct());
        output.WriteLine($"Allowed: {isAllowed[true].Count()} of {scenario.Manifests.Count}");
        output.WriteLine($"Allowed by rule: {string.Join(", ", met.Order(StringComparer.Ordinal).CountBy(id => id))}");
        Assert.Equal(Rules, met.Distinct().Order(StringComparer.Ordinal));

        // The denied topics show that the oracle detects violations, and that no denial was a mistake.
        var denied = isAllowed[false].Where(manifest => manifest.IsTopic).ToList();
        await oracle.CreateAsync(denied);
        await oracle.ReadTopicsAsync();
        Assert.All(denied, topic =>
        {
            // A budget can deny a topic for omitting its size, which Kafka does not show.
            string[] ignored = topic.Partitions is null || topic.ReplicationFactor is null ? ["PO-07", ""] : [];
            Assert.Equal(
                expected[topic.Name].Errors.Split(' ').Except(ignored),
                FindViolations(topic).Errors.Split(' ').Except(ignored)
            );
        });

        IEnumerable<(string Rule, bool IsMet)> Check(GeneratedManifest manifest) =>
            oracle.Check(manifest, scenario.Policies[manifest.Cluster]);

        PolicyResult FindViolations(GeneratedManifest manifest) =>
            PolicyResult.Of(Check(manifest).Where(result => !result.IsMet).Select(result => result.Rule), []);
    }

    /// <summary>Sends the request of <c>kubectl create</c>.</summary>
    private static async Task<PolicyResult> CreateAsync(
        LivePlatform platform,
        GeneratedManifest manifest,
        bool isDryRun
    )
    {
        var plural = ResourceKinds.Get(manifest.Kind).Type.Plural;
        var path = $"apis/{ResourceKinds.ApiVersion}/namespaces/{manifest.Namespace}/{plural}";
        using var body = new StringContent(manifest.Text, new MediaTypeHeaderValue("application/json"));
        using var response = await platform.Plane.Http.PostAsync(
            new Uri($"{path}?fieldManager=kubectl-create{(isDryRun ? "&dryRun=All" : "")}", UriKind.Relative),
            body
        );
        if (!response.IsSuccessStatusCode)
        {
            var status = await response.Content.ReadAsStringAsync();
            return PolicyResult.Of(PolicyResult.RulesIn(status).DefaultIfEmpty(status), []);
        }

        var warnings = response.Headers.NonValidated.TryGetValues("Warning", out var values) ? $"{values}" : "";
        return PolicyResult.Of([], PolicyResult.RulesIn(warnings));
    }

    private static Dictionary<string, string?> FilesOf(IEnumerable<GeneratedManifest> manifests) =>
        manifests.ToDictionary(manifest => manifest.File, string? (manifest) => manifest.Text);

    private static void AssertSame(GeneratedManifest manifest, PolicyResult expected, PolicyResult actual) =>
        Assert.True(expected == actual, $"{manifest.Text}expected: {expected}\nactual: {actual}");
}
