namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>Tests changes that compete for a storage budget. It adds a worker, so it has its own servers.</summary>
public sealed class BudgetRaceTests(BudgetRaceTests.Servers platform, ITestOutputHelper output)
    : LiveTests(platform, output),
        IClassFixture<BudgetRaceTests.Servers>
{
    private static readonly string[] Racers = ["orders.carts", "orders.visits", "orders.refunds"];

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task One_of_two_commits_and_a_manual_change_gets_the_rest_of_a_budget() =>
        RunOnPlatformAsync(async () =>
        {
            await using var worker = Platform.CreateWorker("second");
            await worker.StartAsync(default);
            var cluster = Manifests.Cluster("orders") + "  policies: [{name: disks, topics: {storageBudget: 5Gi}}]\n";
            await Platform.PushAsync(Files(("cluster.yaml", cluster)), "Add the cluster");
            await WaitForReadyAsync("KafkaCluster", "orders");
            await Platform.PushAsync(Files(("prices.yaml", Topic("orders.prices"))), "Add prices");
            await WaitForReadyAsync("KafkaTopic", "orders.prices");

            // While the test holds the lock, each change passes the planner and reaches a worker.
            await SetHolderAsync("KafkaTopic/streaming/orders.prices");
            var repository = await Platform.Git.CreateRepositoryAsync("team", default);
            var workingCopy = await repository.CloneAsync(default);
            await workingCopy.CommitAndPushAsync(Files(("carts.yaml", Topic(Racers[0]))), "Add carts", default);
            await using var reconciler = Platform.CreateReconciler(repository);
            await reconciler.StartWithoutReadinessAsync(default);
            await Platform.PushAsync(Files(("visits.yaml", Topic(Racers[1]))), "Add visits");
            (await Platform.Kubectl.ApplyAsync(Topic(Racers[2]), default)).EnsureSuccess();
            foreach (var name in Racers)
            {
                var started = await Platform.Events.WaitForAsync<PlatformEvent.ChangeStarted>(
                    found => found.Resource.Name == name,
                    $"a worker to start on {name}"
                );
                Output.WriteLine($"{name} is handled by {started.Worker}");
            }

            Assert.Empty(await Platform.Admin.DescribeTopicsAsync([.. Racers], default));
            await SetHolderAsync("");

            var winner = await Platform.Events.WaitForAsync<PlatformEvent.ChangeApplied>(
                applied => Racers.Contains(applied.Resource.Name),
                "one topic to be created"
            );
            foreach (var loser in Racers.Where(name => name != winner.Resource.Name))
                await Eventually.TrueAsync(() => IsDeniedAsync(loser), $"{loser} to get the reason PolicyViolated");
            var created = await Platform.Admin.DescribeTopicsAsync([.. Racers], default);
            Assert.Equal(winner.Resource.Name, Assert.Single(created).Key);
        });

    /// <summary>A topic reserves 2 GiB. It bypasses the webhook, which would settle most races by itself.</summary>
    private static string Topic(string name) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: streaming, labels: { {{WebhookAddress.BypassLabel}}: 'true' } }
            spec:
              clusterRef: {name: orders}
              partitions: 1
              replicationFactor: 1
              config: {min.insync.replicas: 1, retention.bytes: 1073741824}

            """;

    private async Task SetHolderAsync(string holder)
    {
        var cluster = await GetLiveAsync(KeyOf("KafkaCluster", "orders"));
        var patch = $$"""{"data": {"holder": "{{holder}}", "expires": "2099-12-31T00:00:00Z"} }""";
        string[] arguments =
        [
            "-n",
            "streaming",
            "patch",
            "configmap",
            $"gitopskafka-budget-{cluster.Uid}",
            "-p",
            patch,
        ];
        (await Platform.Kubectl.RunAsync(default, arguments)).EnsureSuccess();
    }

    /// <summary>A topic from Git has no resource until it is applied, so only the audit log has its reason.</summary>
    private async Task<bool> IsDeniedAsync(string name) =>
        Platform.Events.All.Exists(arrival =>
            arrival.Envelope.Data.About.Name == name
            && arrival.Envelope.Data
                is PlatformEvent.ChangeBlocked { Reason.Code: "PolicyViolated" }
                    or PlatformEvent.ChangeFailed { Reason: "PolicyViolated" }
        )
        || (await Platform.Api.GetAsync(KeyOf("KafkaTopic", name), default))
            ?.At("status")
            ?.GetRawText()
            .Contains("PolicyViolated", StringComparison.Ordinal) == true;

    /// <summary>A change that has lost waits for room before it fails, by default for 2 minutes.</summary>
    public sealed class Servers : LivePlatform
    {
        public Servers() => WorkerArguments = ["--Worker:DependencyTimeout", "00:00:15"];
    }
}
