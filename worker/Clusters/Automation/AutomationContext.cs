using GitOpsKafka.Worker.Clusters.Operations;

namespace GitOpsKafka.Worker.Clusters.Automation;

/// <summary>The services that every <see cref="AutomationLoop"/> needs.</summary>
internal sealed record AutomationContext(
    ClusterReader Reader,
    ClusterOperations Operations,
    AutomationStatusCache Statuses,
    ActionResultRecorder Results,
    TimeProvider Time
);
