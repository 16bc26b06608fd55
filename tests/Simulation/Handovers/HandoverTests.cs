using GitOpsKafka.Core.Identity;
using GitOpsKafka.Tests.Simulation.Backups;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Faults;

namespace GitOpsKafka.Tests.Simulation.Handovers;

/// <summary>Renames and moves resources with the real reconciler, worker and webhook.</summary>
public sealed class HandoverTests
{
    private static readonly string[] Namespaces = ["streaming", "shop", "web"];
    private static readonly string[] Names = ["first", "second", "third"];

    /// <summary>The seconds between two commits. A short one interrupts the previous handover.</summary>
    private static readonly double[] Pauses = [0.1, 0.3, 1, 3, 40];

    private readonly BackupPlatform _platform = new() { HasBackup = false };

    public static TheoryData<int> Seeds { get; } =
    [.. Enumerable.Range(1, Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1" ? 40 : 2)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Renames_and_moves_never_disturb_a_client_and_the_last_removal_deletes(int seed) =>
        _platform.Run(async () =>
        {
            var random = new Random(seed);
            var history = new HandoverHistory(_platform) { SecretName = seed % 4 < 2 ? "login" : null };
            await history.StartAsync(hasWebhook: seed % 2 == 0);
            _platform.Environment.KubernetesFaults.Rates = new FaultRates
            {
                Latency = 0.3,
                MaxLatency = TimeSpan.FromSeconds(0.3),
            };
            _platform.Environment.EventLog.Faults = new BusFaults
            {
                Delay = 0.2,
                Duplicate = 0.1,
                MaxDelay = TimeSpan.FromSeconds(2),
            };

            var commits = new List<Task>();
            for (var commit = 0; commit < 8; commit++)
            {
                foreach (var kind in HandoverHistory.Kinds.Where(_ => random.Next(3) > 0))
                    history.Declared[kind] = ResourceKey.Of(kind, Namespaces[random.Next(3)], Names[random.Next(3)]);
                commits.Add(history.CommitAsync());
                await history.AssertUndisturbedAsync(Pauses[random.Next(Pauses.Length)]);
                if (random.Next(4) == 0)
                    _platform.KillWorker();
            }

            await history.AssertUndisturbedAsync(seconds: 90);
            await Task.WhenAll(commits);
            await history.AssertConvergedAsync();

            history.Declared.Clear();
            await history.CommitAsync();
            await history.AssertDeletedAsync();
        });

    [Fact]
    public void Resources_move_together_with_their_grant() =>
        _platform.Run(async () =>
        {
            var history = new HandoverHistory(_platform);
            await history.StartAsync(hasWebhook: true);

            foreach (var @namespace in new[] { "shop", "web" })
            {
                foreach (var kind in HandoverHistory.Kinds)
                    history.Declared[kind] = ResourceKey.Of(kind, @namespace, "first");
                var commit = history.CommitAsync(tenants: @namespace);
                await history.AssertUndisturbedAsync(seconds: 60);
                await commit;
                await history.AssertConvergedAsync();
            }
        });

    [Fact]
    public void Pending_handover_survives_the_loss_of_all_conditions() =>
        _platform.Run(async () =>
        {
            var history = new HandoverHistory(_platform);
            await history.StartAsync(hasWebhook: false);
            var old = history.Declared.Values.Select(ResourceKinds.ObjectOf).ToList();
            _platform.Environment.Kubernetes.UseAdmission(DenyCreations);
            foreach (var kind in HandoverHistory.Kinds)
                history.Declared[kind] = ResourceKey.Of(kind, "streaming", "second");
            await history.CommitAsync();
            await _platform.WaitAsync(minutes: 1);

            foreach (var key in old)
            {
                var live = await _platform.Environment.Kubernetes.ClearConditionsAsync(key, default);
                Assert.True(Declarations.ReadServerObject(live)!.IsYielding());
            }

            await history.AssertUndisturbedAsync(seconds: 60);
            _platform.Environment.Kubernetes.UseAdmission(null);
            await history.AssertUndisturbedAsync(seconds: 300);
            await history.AssertConvergedAsync();
        });

    [Fact]
    public void Removal_during_a_pending_handover_deletes_the_objects() =>
        _platform.Run(async () =>
        {
            var history = new HandoverHistory(_platform);
            await history.StartAsync(hasWebhook: false);
            _platform.Environment.Kubernetes.UseAdmission(DenyCreations);
            foreach (var kind in HandoverHistory.Kinds)
                history.Declared[kind] = ResourceKey.Of(kind, "streaming", "second");
            await history.CommitAsync();
            await _platform.WaitAsync(minutes: 3);
            await history.AssertUndisturbedAsync(seconds: 0);

            history.Declared.Clear();
            await history.CommitAsync();

            await history.AssertDeletedAsync();
        });

    [Theory]
    [SoakData(false)]
    [InlineData(true)]
    public void Deletion_with_kubectl_keeps_what_Git_declares(bool isReconcilerRestarted) =>
        _platform.Run(async () =>
        {
            var history = new HandoverHistory(_platform);
            await history.StartAsync(hasWebhook: true);
            var key = ResourceKinds.ObjectOf(history.Declared["KafkaConnector"]);
            var uid = (await _platform.FindAsync(key))!.Uid;

            if (isReconcilerRestarted)
                _platform.KillReconciler();
            await _platform.Environment.Kubernetes.DeleteAsync(key, uid, default);

            await history.AssertUndisturbedAsync(seconds: 90);
            await history.AssertConvergedAsync();
            Assert.NotEqual(uid, (await _platform.FindAsync(key))!.Uid);
        });

    [Fact]
    public void Deletion_with_kubectl_completes_a_removal_that_is_blocked() =>
        _platform.Run(async () =>
        {
            var history = new HandoverHistory(_platform);
            await history.StartAsync(hasWebhook: true);
            var keys = history
                .Declared.Values.Select(ResourceKinds.ObjectOf)
                .Where(key => key.Type.Kind != "KafkaTopic")
                .ToList();
            var suspend = new JsonObject { ["annotations"] = new JsonObject { [MetadataKeys.Suspend] = "true" } };
            foreach (var key in keys)
                await _platform.Environment.Kubernetes.PatchAsync(
                    key,
                    new JsonObject { ["metadata"] = suspend.DeepClone() },
                    "kubectl",
                    default
                );
            history.Declared.Clear();
            await history.CommitAsync();
            Assert.NotNull(await _platform.FindAsync(keys[0]));

            foreach (var key in keys)
                await _platform.Environment.Kubernetes.DeleteAsync(key, null, default);
            await _platform.WaitAsync(minutes: 1);

            await history.AssertDeletedAsync();
        });

    private static byte[] DenyCreations(ReadOnlyMemory<byte> review)
    {
        var request = JsonNode.Parse(review.Span)!["request"]!;
        var response = new { uid = (string?)request["uid"], allowed = (string?)request["operation"] != "CREATE" };
        return JsonSerializer.SerializeToUtf8Bytes(new { response });
    }
}
