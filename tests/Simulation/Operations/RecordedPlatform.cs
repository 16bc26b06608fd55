using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Operations;

/// <summary>A simulated installation whose records of one type are read as JSON.</summary>
internal sealed class RecordedPlatform(SimulatedPlatform platform, string type)
{
    public SimulatedPlatform Platform => platform;

    public string Head => platform.Environment.Repository.Head!;

    /// <summary>The records, oldest first.</summary>
    public List<KubeObject> Records =>
        [
            .. from record in platform.Environment.Kubernetes.Store.List(ResourceType.KafkaOperations, null).Items
            where record.Text("spec", "type") == type
            orderby record.Text("spec", "request"), record.Key
            select record,
        ];

    /// <summary>The results of the records that the scenario has deleted, which the audit log must still have.</summary>
    public List<string> LostResults { get; } = [];

    public string[] Phases => [.. Records.Select(record => record.Text("status", "phase")!)];

    /// <summary>Applies the manifests, runs the scenario, and compares each result with the audit log.</summary>
    public static void Run(string type, ManifestSet first, Func<RecordedPlatform, Task> scenario) =>
        SimulatedPlatform.Run(1, async platform =>
        {
            var recorded = new RecordedPlatform(platform, type);
            await platform.CreateAsync(Prerequisites.For([new HistoryStep("", first.ToFiles())]));
            await recorded.PushAsync(first);
            await platform.SettleAsync();
            Assert.Empty(recorded.Records);

            await scenario(recorded);

            await platform.WaitAsync(TimeSpan.FromMinutes(1));
            var results = platform.Events.OfType<PlatformEvent.OperationDecided>().DistinctBy(result => result.EventId);
            Assert.Equal(
                recorded.Phases.Concat(recorded.LostResults).Order(),
                results.Select(result => result.Decision).Order()
            );
            Assert.Empty(platform.Violations);
            return true;
        });

    public Task PushAsync(ManifestSet manifests) => platform.PushAsync(new HistoryStep("Edit", manifests.ToFiles()));

    public async Task ExpectAsync(params string[] phases)
    {
        for (var seconds = 0; seconds < 1800 && !Phases.SequenceEqual(phases); seconds++)
            await platform.WaitAsync(TimeSpan.FromSeconds(1));
        Assert.Equal(phases, Phases);
    }

    public Task CancelAsync()
    {
        var annotations = new JsonObject { ["gitopskafka.io/cancel"] = "true" };
        var patch = new JsonObject { ["metadata"] = new JsonObject { ["annotations"] = annotations } };
        return platform.Environment.Kubernetes.PatchAsync(Records[^1].Key, patch, "kubectl", default);
    }
}

internal static class RecordExtensions
{
    public static string? Text(this KubeObject record, string part, string field) =>
        record.At(part, field)?.GetString();
}
