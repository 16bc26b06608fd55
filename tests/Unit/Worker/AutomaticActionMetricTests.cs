using System.Diagnostics.Metrics;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Ui.Resources;
using GitOpsKafka.Worker.Clusters.Health;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>Uses the console's fixture for its watch caches.</summary>
public sealed class AutomaticActionMetricTests : ResourceConsole
{
    [Fact]
    public async Task Only_an_action_that_is_not_requested_is_exported()
    {
        await ApplyAsync(
            $"{Orders}",
            """ "version": "4.2.1", "brokers": { "replicas": 3 } """,
            """
            "automation": { "actions": [{ "feature": "SelfHealing", "state": "Waiting" },
                                        { "feature": "SelfHealing", "state": "Requested" }] }
            """
        );
        await using var services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var meters = services.GetRequiredService<IMeterFactory>();
        var none = ImmutableSortedDictionary<string, double>.Empty;
        new HealthMetrics(meters, Host.Caches).Set(Orders, new HealthMeasurements(3, 0, null, none, none, none), []);
        var series = MetricRecorder.ReadGauge(meters, "gitopskafka.cluster.automatic_action");

        Assert.Equal(["streaming orders SelfHealing Waiting 1"], series.Select(one => $"{one.Labels} {one.Value}"));
    }
}
