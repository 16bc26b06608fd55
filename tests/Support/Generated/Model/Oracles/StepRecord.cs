using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Everything that was observed from one state of rest to the next. A step with incidents has two records: one for the
/// incidents, and one for the commit. Immutable.
/// </summary>
internal sealed record StepRecord
{
    private static readonly PlatformSnapshot Nothing = new(
        ImmutableSortedDictionary<string, System.Text.Json.JsonElement>.Empty
    );

    /// <summary>The position of the step in its history, from 0.</summary>
    public required int Index { get; init; }

    public required HistoryStep Step { get; init; }

    /// <summary>The preceding record; null for the installation.</summary>
    public required StepRecord? Previous { get; init; }

    /// <summary>The SHA of the pushed commit; null in the record of the incidents.</summary>
    public required string? Commit { get; init; }

    /// <summary>What <c>plan</c> reported before the push; null in the record of the incidents.</summary>
    public required PlanPreview? Preview { get; init; }

    /// <summary>The manifests of the newest commit, even if it is rejected.</summary>
    public required ResourceSet Head { get; init; }

    /// <summary>Whether the platform came to rest before the deadline.</summary>
    public required bool IsSettled { get; init; }

    public required PlatformSnapshot After { get; init; }

    /// <summary>All writes, including <see cref="WritesAtRest"/>.</summary>
    public required ImmutableArray<PlatformWrite> Writes { get; init; }

    /// <summary>The writes after the platform had come to rest.</summary>
    public required ImmutableArray<PlatformWrite> WritesAtRest { get; init; }

    public required ImmutableArray<PlatformEvent> Events { get; init; }

    /// <summary>What <c>status -A</c> reported at rest.</summary>
    public required ImmutableArray<string> Problems { get; init; }

    /// <inheritdoc cref="IGeneratedPlatform.FindHiddenContradictions"/>
    public ImmutableArray<Failure> HiddenContradictions { get; init; } = [];

    /// <summary>What <c>plan</c> reported for the newest commit at rest.</summary>
    public required PlanPreview PlanAtRest { get; init; }

    /// <summary>Null if <c>reconcile --wait</c> was not run.</summary>
    public ReconcileRun? Reconcile { get; init; }

    /// <summary>The files of the newest commit.</summary>
    public ImmutableSortedDictionary<string, string> Files =>
        Commit is null && Previous is not null ? Previous.Files : Step.Files;

    public string Title => $"{(Commit is null ? "incidents of " : "")}step {Index} ({Step.Description})";

    public PlatformSnapshot Before => Previous?.After ?? Nothing;

    /// <summary>The incidents that this record observed.</summary>
    public ImmutableArray<Incident> Incidents => Commit is null ? Step.Incidents : [];

    /// <summary>This record and all earlier ones, newest first.</summary>
    public IEnumerable<StepRecord> History
    {
        get
        {
            for (var record = this; record is not null; record = record.Previous)
                yield return record;
        }
    }

    /// <summary>The incidents so far, oldest first.</summary>
    public IEnumerable<Incident> AllIncidents => History.Reverse().SelectMany(record => record.Incidents);

    /// <summary>Whether the reconciler rejected the newest commit as a whole.</summary>
    public bool IsRejected =>
        Commit is null
            ? Previous?.IsRejected ?? false
            : Events.Any(found => found is PlatformEvent.RevisionRejected rejected && rejected.Commit.Sha == Commit);

    /// <summary>The manifests of the newest commit that was not rejected.</summary>
    public ResourceSet Active => IsRejected ? PreviousActive : Head;

    public ResourceSet PreviousActive => Previous?.Active ?? ResourceSet.Empty;

    /// <summary>Whether an external server is down, a machine is lost or a namespace is deleted.</summary>
    public bool IsImpaired
    {
        get
        {
            var impaired = new HashSet<string>();
            foreach (var incident in AllIncidents)
            {
                _ = incident switch
                {
                    Incident.ServerAvailability { IsAvailable: true } server => impaired.Remove(server.Host),
                    Incident.ServerAvailability server => impaired.Add(server.Host),
                    Incident.NamespaceDeleted deleted => impaired.Add(deleted.Namespace),
                    Incident.NamespaceCreated created => impaired.Remove(created.Namespace),
                    _ => false,
                };
            }

            return impaired.Count > 0 || LostPods.Count > 0;
        }
    }

    /// <summary>The snapshot names of the pods on lost machines that have not been replaced.</summary>
    public List<string> LostPods =>
        [
            .. from record in History
            from lost in record.Incidents.OfType<Incident.MachineLost>()
            from pod in lost.Pods
            let name = $"kubernetes/Pod/{lost.Namespace}/{pod}"
            let uid = record.Before.Get(name).TextAt("metadata", "uid")
            where uid is not null && After.Get(name).TextAt("metadata", "uid") == uid
            select name,
        ];

    /// <summary>Returns the plan, the writes and the reported problems as lines of text.</summary>
    public IEnumerable<string> Describe() =>
        [
            "",
            $"== {Title}",
            .. Incidents.Select(incident => $"incident: {incident}"),
            .. Preview is null
                ? []
                : Preview
                    .Plan.ToLines()
                    .Concat(Preview.Rejections)
                    .Concat(Preview.FollowUps.Select(next => $"{next.Resource}: {next.Describe()}")),
            .. Writes.Where(write => write.HadEffect && !ReportingWrites.Contain(write)).Select(write => $"{write}"),
            .. Problems.Select(problem => $"problem: {problem}"),
        ];

    /// <summary>Returns whether an incident of this record deleted a resource or its namespace.</summary>
    public bool WasDeletedByAdministrator(ResourceKey key) =>
        Incidents.Any(incident =>
            (incident is Incident.ResourceDeleted resource && resource.Resource == key)
            || (incident is Incident.NamespaceDeleted deleted && deleted.Namespace == key.Namespace)
        );

    /// <summary>Returns whether <c>status -A</c> reports a problem of a resource.</summary>
    public bool IsReported(ResourceKey key) => Problems.Any(problem => Mentions(problem, key));

    /// <summary>Returns whether a line names a resource, and not only one whose name is longer.</summary>
    public static bool Mentions(string line, ResourceKey key) =>
        line.Split([' ', ':', ',', ';', '\t', '(', ')']).Contains(key.ToString());
}
