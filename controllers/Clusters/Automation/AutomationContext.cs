namespace GitOpsKafka.Controllers.Clusters.Automation;

/// <summary>The services that every <see cref="AutomationLoop"/> needs.</summary>
internal sealed record AutomationContext(
    ClusterReader Reader,
    ClusterRequestWriter Requests,
    AutomationStatusCache Statuses,
    TimeProvider Time
);
