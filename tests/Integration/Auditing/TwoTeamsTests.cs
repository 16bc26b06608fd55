using System.Net;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Tests.Integration.ExternalClusters;

namespace GitOpsKafka.Tests.Integration.Auditing;

/// <summary>Alice's team owns <c>shop</c>, and Bob's team owns <c>bank</c>. They share a repository.</summary>
[Collection(AuditedCollection.Name)]
[Trait("Category", "Soak")]
public sealed class TwoTeamsTests(AuditedServers servers, ITestOutputHelper output)
    : LiveTests(servers.Platform, output)
{
    private const int BobsCommits = 20;
    private const string Export = "KafkaConnector/shop/export";

    [SkippableFact]
    public Task Each_change_names_its_own_commit_and_neither_team_sees_the_commits_of_the_other() =>
        RunOnPlatformAsync(async () =>
        {
            using var closed = LoopbackPort.Reserve();
            await using var shop = await ExternalTeam.CreateAsync(Platform, "shop");
            await using var bank = await ExternalTeam.CreateAsync(Platform, "bank");
            await Task.WhenAll(servers.Console.AdmitAsync("shop"), servers.Console.AdmitAsync("bank"));
            var connection = new KafkaConnectionSpec { BootstrapServers = Platform.Kafka.BootstrapServers };
            var audit = new WriteAudit(Platform.Kafka, Platform.AuditLog, Output);
            // The audit log begins with the creation of its topic.
            audit.Expect(WriteAudit.NoEvent, "topic gitopskafka.changes: create");

            var alice = await shop.PushAsync(
                shop.Cluster(connection) + shop.Topic("carts") + Stuck(shop, closed),
                "alice"
            );
            audit.Expect(alice, "topic carts: create");
            await WaitForAttemptAsync(1);
            var bob = new List<string>();
            for (var number = 1; number <= BobsCommits; number++)
            {
                var ledger = bank.Topic("ledger", $"partitions: 1, config: {{retention.ms: {number}000000}}");
                bob.Add(await bank.PushAsync(bank.Cluster(connection) + ledger, "bob"));
                audit.Expect(bob[^1], $"topic ledger: {(number == 1 ? "create" : $"set retention.ms={number}000000")}");
                await Eventually.TrueAsync(
                    () => Task.FromResult(bank.Events.Count(IsAppliedLedger) == bob.Count),
                    $"commit {number} to be applied"
                );
            }

            // This attempt is requested while Bob's last commit is active.
            await WaitForAttemptAsync(
                shop.Events.OfType<PlatformEvent.ChangeStarted>().Max(start => start.Attempt) + 1
            );

            var retries = Requests(shop).Where(request => $"{request.Resource}" == Export).ToList();
            Assert.True(retries.Count > 1);
            Assert.Single(retries.DistinctBy(request => request.ChangeId));
            Assert.All(Requests(shop), request => Assert.Equal(alice, request.Cause.Commit.Sha));
            Assert.Equal(bob, Requests(bank).Select(request => request.Cause.Commit.Sha).Distinct());
            await audit.AssertAsync();
            await AssertSeesOnlyAsync("shop", [alice], "bob", bob);
            await AssertSeesOnlyAsync("bank", bob, "alice", [alice]);
            Assert.All(await servers.Console.ListAsync("bank", "commits", "commits"), commit =>
                Assert.Equal("applied", Text(commit, "state"), ignoreCase: true)
            );
        });

    private static string Stuck(ExternalTeam team, LoopbackPort closed) =>
        team.Manifest("ExternalKafkaConnect", "legacy", $"connection: {{url: 'http://{closed.Address}'}}, mode: Manage")
        + team.Manifest(
            "KafkaConnector",
            "export",
            "connectRef: {kind: ExternalKafkaConnect, name: legacy}, class: TableSource, config: {table: carts}"
        );

    private static bool IsAppliedLedger(PlatformEvent data) =>
        data is PlatformEvent.ChangeApplied { Resource.Name: "ledger" };

    private static IEnumerable<PlatformEvent.ChangeRequested> Requests(ExternalTeam team) =>
        team.Events.OfType<PlatformEvent.ChangeRequested>();

    private static string Text(JsonElement item, string field) => item.GetProperty(field).ToString();

    private Task<PlatformEvent.ChangeStarted> WaitForAttemptAsync(int attempt) =>
        Platform.Events.WaitForAsync<PlatformEvent.ChangeStarted>(
            start => $"{start.Resource}" == Export && start.Attempt >= attempt,
            $"attempt {attempt} of the connector",
            TimeSpan.FromMinutes(6)
        );

    /// <summary>Reads every list, commit, change and event that the console shows to a team.</summary>
    private async Task AssertSeesOnlyAsync(string team, List<string> own, string otherAuthor, List<string> others)
    {
        var console = servers.Console;
        var commits = await console.ListAsync(team, "commits", "commits");
        var changes = await console.ListAsync(team, "changes", "changes");
        var events = await console.ListAsync(team, "audit", "events");
        Assert.Equal(own, commits.Select(commit => Text(commit, "sha")).Reverse());
        Assert.Equal(own.Order(), changes.Select(change => Text(change, "commit")).Distinct().Order());
        Assert.True(events.Count > changes.Count);

        string[] paths =
        [
            "",
            "attention",
            "connectors",
            "topics",
            "commits",
            "changes",
            "audit",
            .. own.Select(sha => $"commits/{sha}"),
            .. changes.Select(change => $"changes/{Text(change, "id")}"),
            .. events.Select(item => $"audit/events/{Text(item, "id")}"),
        ];
        foreach (var path in paths.Select(path => $"api/v1/{path}"))
        {
            var body = await console.ReadAsync(team, path);
            Assert.False(body.Contains($"{otherAuthor}@", StringComparison.Ordinal), $"{path}: {body}");
            Assert.False(body.Contains($"Work of {otherAuthor}", StringComparison.Ordinal), $"{path}: {body}");
        }

        foreach (var sha in others)
        {
            // The page of an unknown commit waits for it, so that the link in a commit status works immediately.
            var (status, body) = await console.GetAsync(team, $"api/v1/commits/{sha}");
            Assert.Contains(status, new[] { HttpStatusCode.OK, HttpStatusCode.NotFound });
            Assert.DoesNotContain(otherAuthor, body, StringComparison.Ordinal);
        }
    }
}
