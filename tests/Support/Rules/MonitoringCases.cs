using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class MonitoringCases
{
    private static readonly CanarySpec Canary = new() { Enabled = true };
    private static readonly ObjectivesSpec ThreeNines = new() { Availability = new ConfigValue("99.9") };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-150",
            Create(Monitored(Canary with { Interval = "99ms" }, null)),
            "spec.monitoring.canary.interval: Invalid value: \"99ms\": must be from 100ms to 1m",
            Create(Monitored(Canary with { Interval = "100ms" }, null))
        ),
        Denies(
            "KC-150",
            Create(Monitored(Canary, ThreeNines with { Window = "90d1s" })),
            "spec.monitoring.objectives.window: Invalid value: \"90d1s\": must be from 1h to 90d",
            Create(Monitored(Canary, ThreeNines with { Window = "90d" }))
        ),
        Denies(
            "KC-151",
            Create(Monitored(new CanarySpec(), ThreeNines)),
            "spec.monitoring.objectives: Forbidden: requires the canary; "
                + "set spec.monitoring.canary.enabled to true, or remove the objectives",
            Create(Monitored(Canary, ThreeNines))
        ),
        Denies(
            "KC-152",
            Create(Monitored(Canary, new ObjectivesSpec())),
            "spec.monitoring.objectives.availability: Required value: set availability, latencyP99 or both",
            Create(Monitored(Canary, new ObjectivesSpec { LatencyP99 = "250ms" }))
        ),
        .. from text in new[] { "100", "0.999", "99.9%" }
        select Denies(
            "KC-152",
            Create(Monitored(Canary, new ObjectivesSpec { Availability = new ConfigValue(text) })),
            $"spec.monitoring.objectives.availability: Invalid value: \"{text}\": "
                + "must be a percentage from 50 to 99.9999 without a percent sign, such as 99.9",
            Create(Monitored(Canary, ThreeNines))
        ),
        Denies(
            "KC-152",
            Create(Monitored(Canary, ThreeNines with { LatencyP99 = "5s" })),
            "spec.monitoring.objectives.latencyP99: Invalid value: \"5s\": "
                + "must be less than spec.monitoring.canary.timeout (5s), because slower probes fail",
            Create(Monitored(Canary, ThreeNines with { LatencyP99 = "4s999ms" }))
        ),
        Denies(
            "KC-152",
            Create(Monitored(Canary with { Interval = "31s" }, ThreeNines)),
            "spec.monitoring.objectives.pauseWindow: Invalid value: \"1m\": "
                + "must be at least twice spec.monitoring.canary.interval (31s)",
            Create(Monitored(Canary with { Interval = "30s" }, ThreeNines))
        ),
        Warns(
            "KC-153",
            Create(WithLagOfGroups("^billing-.*")),
            "spec.monitoring.consumerLag.groups.include[0]: "
                + "is matched literally; * is the only wildcard, and regular expressions are not supported",
            Create(WithLagOfGroups("billing-*"))
        ),
    ];

    private static KafkaCluster Monitored(CanarySpec canary, ObjectivesSpec? objectives) =>
        With(new MonitoringSpec { Canary = canary, Objectives = objectives });

    private static KafkaCluster WithLagOfGroups(string pattern)
    {
        var groups = new NameSelection { Include = [pattern] };
        return With(new MonitoringSpec { ConsumerLag = new ConsumerLagSpec { Groups = groups } });
    }

    private static KafkaCluster With(MonitoringSpec monitoring) =>
        Prod with
        {
            Spec = Prod.Spec with { Monitoring = monitoring },
        };
}
