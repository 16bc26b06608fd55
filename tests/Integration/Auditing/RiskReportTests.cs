using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Integration.ExternalClusters;
using GitOpsKafka.Tests.Integration.UpdateRules;
using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.Auditing;

/// <summary>
/// Compares the risks and the warnings of an edit in every format of <c>plan</c>, from kubectl, in the commit status on
/// a real Gitea, in the console and in <c>audit show</c>.
/// </summary>
[Collection(AuditedCollection.Name)]
[Trait("Category", "Soak")]
public sealed class RiskReportTests(AuditedServers servers, ITestOutputHelper output)
    : LiveTests(servers.Platform, output)
{
    private const string Team = "risky";
    private const string Topic = "KafkaTopic/orders";
    private const string User = "KafkaUser/export";

    private static readonly string[] RiskNames =
    [
        "data loss",
        "skipped records",
        "access loss",
        "reduced availability",
        "nodes restart",
    ];

    [SkippableFact]
    public Task Retention_cut_lost_acl_and_skipped_records_are_reported_alike_everywhere() =>
        RunOnPlatformAsync(async () =>
        {
            Skip.If(TestDependencies.Current.GiteaSkipReason is not null, TestDependencies.Current.GiteaSkipReason);
            const SecuredListener Listener = SecuredListener.ScramSha512;
            await using var kafka = await SecuredKafka.StartAsync();
            await using var gitea = await GiteaServer.StartAsync(TestDependencies.Current, default, usesTls: true);
            await using var team = await CreateAsync(Platform, Team);
            await servers.Console.AdmitAsync(Team);
            await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Admin));
            var repository = new Repository(gitea, await gitea.CreateRepositoryAsync(Team, default));
            var manifests = new Dictionary<string, string?>
            {
                ["cluster.yaml"] = team.Cluster(kafka.Spec(Listener, Legacy)),
                [FileOf(Topic)] = TopicManifest(team, partitions: 2, retentionMs: 604_800_000),
                [FileOf(User)] = UserManifest(team, "Read, Write"),
            };
            var first = await repository.WorkingCopy.CommitAndPushAsync(manifests, "Begin", default);
            await TrackAsync(team, gitea);
            try
            {
                await repository.WaitForAsync(first, "success");

                await CheckAsync(repository, Topic, TopicManifest(team, 2, 60_000), "data loss", "KT-26");
                await CheckAsync(repository, User, UserManifest(team, "Read"), "access loss");
                await CheckAsync(repository, Topic, TopicManifest(team, 4, 60_000), "skipped records");

                var shrunk = Files((FileOf(Topic), TopicManifest(team, 1, 60_000)));
                var denied = await repository.WorkingCopy.CommitAndPushAsync(shrunk, "Remove partitions", default);
                Assert.Contains("[KT-08]", await repository.WaitForAsync(denied, "failure"), StringComparison.Ordinal);
            }
            finally
            {
                await team.KubectlAsync("delete", "gitsource", Team);
            }
        });

    private static string FileOf(string resource) => $"{resource.Split('/')[1]}.yaml";

    private static string TopicManifest(ExternalTeam team, int partitions, int retentionMs) =>
        team.Topic("orders", $"partitions: {partitions}, config: {{retention.ms: {retentionMs}}}");

    private static string UserManifest(ExternalTeam team, string operations) =>
        team.User("export", $"principal: 'User:CN=export', {Acl("orders", operations)}");

    private static async Task TrackAsync(ExternalTeam team, GiteaServer gitea)
    {
        var token = await gitea.CreateTokenAsync("status", default);
        await team.SetSecretAsync([new("token", token), new("ca.crt", gitea.CaCertificatePem)], "gitea");
        await team.ApplyAsync(
            team.Manifest(
                "GitSource",
                Team,
                $"url: '{gitea.CloneUrl(Team)}', interval: 1s, "
                    + "trustedCertificates: {secretKeyRef: {name: gitea, key: ca.crt}}, "
                    + "commitStatus: {provider: gitea, secretRef: {name: gitea}}"
            )
        );
    }

    private async Task CheckAsync(
        Repository repository,
        string resource,
        string manifest,
        string risk,
        params string[] rules
    )
    {
        var kubectl = await Platform.Kubectl.RunAsync(
            manifest,
            default,
            "apply --server-side --force-conflicts --dry-run=server -f -".Split(' ')
        );
        var warnings = RuleReport.OfKubectl(kubectl.EnsureSuccess()).Warnings;
        var ruleIds = RuleReport.RuleIdsOf(warnings).ToList();
        Assert.Empty(rules.Except(ruleIds));
        var text = await PlanAsync(manifest, "text");
        var plan = JsonElement.Parse((await PlanAsync(manifest, "json")).Output);
        var reports = new Dictionary<string, string>
        {
            ["kubectl"] = string.Join('\n', [.. warnings, kubectl.Error]),
            ["plan"] = text.Output + text.Error,
            ["plan -o markdown"] = (await PlanAsync(manifest, "markdown")).Output,
            ["plan -o json"] = Flatten(
                plan.GetProperty("changes")[0].GetProperty("risks"),
                plan.GetProperty("warnings")
            ),
        };

        var sha = await repository.WorkingCopy.CommitAndPushAsync(Files((FileOf(resource), manifest)), "Edit", default);
        var status = await repository.WaitForAsync(sha, "success");
        var warned = ruleIds.Count == 0 ? "" : $"; warning: {string.Join(", ", ruleIds)}";
        Assert.Equal($"All changes are applied (risk: {risk}{warned})", status);
        var change = Assert.Single(await servers.Console.ListAsync(Team, "changes", "changes"), item =>
            item.TryGetProperty("commit", out var commit) && commit.GetString() == sha
        );
        var id = change.GetProperty("id").GetString()!;
        reports["console API"] = Flatten(change.GetProperty("risk"), change.GetProperty("warnings"));
        var shown = await RunCliAsync(
            null,
            "audit",
            "show",
            id,
            "--bootstrap-servers",
            Platform.Kafka.BootstrapServers
        );
        reports["audit show"] = shown.EnsureSuccess().Output;

        Assert.All(reports, report =>
        {
            Assert.Equal([risk], RisksIn(report.Value));
            Assert.Equal(ruleIds, RuleIdsIn(report.Value).Order(StringComparer.Ordinal));
            Assert.All(warnings, warning => Assert.Contains(warning, report.Value, StringComparison.Ordinal));
        });
    }

    private Task<ToolRun> PlanAsync(string manifest, string format) =>
        RunCliAsync(manifest, "plan", "-", "--details", "--output", format, "--kubeconfig", Platform.Kubeconfig);

    private static Task<ToolRun> RunCliAsync(string? input, params string[] arguments) =>
        ToolRun.RunAsync("dotnet", [Checkout.GetProgramPath("cli"), .. arguments], default, input: input);

    private static string Flatten(JsonElement risks, JsonElement warnings) =>
        string.Join('\n', [risks.GetRawText(), .. warnings.Deserialize<string[]>()!]);

    /// <summary>JSON spells a risk without the space.</summary>
    private static IEnumerable<string> RisksIn(string text) =>
        RiskNames.Where(name => Regex.IsMatch(text, name.Replace(" ", " ?"), RegexOptions.IgnoreCase));

    private static IEnumerable<string> RuleIdsIn(string text) =>
        Regex.Matches(text, @"(?<=\[)[A-Z]+-\d+(?=\])").Select(id => id.Value).Distinct();

    private sealed record Repository(GiteaServer Gitea, WorkingCopy WorkingCopy)
    {
        /// <summary>Waits until a commit has a state, and returns the description.</summary>
        public Task<string> WaitForAsync(string sha, string state) =>
            Eventually.GetAsync(
                async () =>
                    await Gitea.ListStatusesAsync(Team, sha, default) is [.., var last]
                    && last.GetProperty("status").ValueEquals(state)
                        ? last.GetProperty("description").GetString()
                        : null,
                $"the status {state} on commit {sha}",
                TimeSpan.FromMinutes(3)
            );
    }
}
