using GitOpsKafka.Controllers.Clusters.Operations;

namespace GitOpsKafka.Controllers.Clusters.Automation;

/// <summary>The services that every <see cref="AutomationLoop"/> needs.</summary>
internal sealed record AutomationContext(
    ClusterReader Reader,
    ClusterOperations Operations,
    AutomationStatusCache Statuses,
    ActionResultRecorder Results,
    TimeProvider Time
);
