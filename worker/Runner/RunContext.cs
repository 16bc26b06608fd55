namespace GitOpsKafka.Worker.Runner;

/// <summary>What the runner provides to every run.</summary>
/// <param name="Dependency">The wait for the servers of the resource's parent.</param>
/// <param name="SupersededToken">Canceled when a newer change of the same resource is queued.</param>
internal sealed record RunContext(
    PlatformEvent.ChangeRequested Request,
    TrackedResource Resource,
    DependencyWait Dependency,
    DateTimeOffset StartedAt,
    CancellationToken SupersededToken
);
