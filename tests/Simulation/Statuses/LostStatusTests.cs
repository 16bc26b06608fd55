using GitOpsKafka.Tests.Simulation.Generated.Regressions;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Statuses;

/// <summary>Tests the resources that a tool such as Velero has restored without their status.</summary>
public sealed class LostStatusTests
{
    [Theory]
    [InlineData("KafkaTopic")]
    [InlineData("KafkaUser")]
    public void Resource_without_a_status_is_ready_within_a_minute(string kind)
    {
        var written = new WrittenHistory("secured");
        var key = ResourceKinds.ObjectOf(written.Manifests.Keys.Single(key => key.Kind == kind));

        var (erased, later) = SimulatedPlatform.Run(1, async platform =>
        {
            await HistoryRunner.RecordAsync(written.Build(), platform);
            var api = platform.Environment.Kubernetes;
            var live = (await api.GetAsync(key, default))!;
            foreach (var manager in (string[])[MetadataKeys.StatusManager, MetadataKeys.AcceptanceManager])
                live = await api.ApplyStatusAsync(
                    live.ToApplyPatch("status", new JsonObject()),
                    new ApplyOptions(manager),
                    default
                );
            await platform.WaitAsync(TimeSpan.FromMinutes(1));
            return (live, (await api.GetAsync(key, default))!);
        });

        Assert.False(erased.IsConditionTrue("Ready"));
        Assert.True(later.IsConditionTrue("Ready"), later.Json.ToString());
    }
}
