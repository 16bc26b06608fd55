using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>The base of the controllers that write each health directly to the status of their resource.</summary>
internal abstract class ServerObjectController<T>(ResourceApplier resources, CachedReader cache, StatusWriter status)
    : DependentController(resources, cache),
        IRetriedController
    where T : Resource
{
    public override string Kind => typeof(T).Name;

    protected StatusWriter Status => status;

    public abstract object StatusOf(KubeObject live, Health health, DateTimeOffset now);

    public override Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(run.Resource, live => StatusOf(live, health, status.Now), cancellationToken);

    public override object? StatusWithoutParent(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        MissingParent.HealthOf<T>(live, observed) is { } health ? StatusOf(live, health, now) : null;
}
