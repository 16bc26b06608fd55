namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>
/// An installation on simulated or real servers that runs generated histories. It tracks one repository, and has the
/// servers in <see cref="ExternalHosts"/>.
/// </summary>
internal interface IGeneratedPlatform
{
    TimeSpan Elapsed { get; }

    /// <summary>The events of the audit log so far, oldest first.</summary>
    IReadOnlyList<PlatformEvent> Events { get; }

    /// <summary>The writes to Kubernetes, Kafka, Connect and the registries so far, oldest first.</summary>
    IReadOnlyList<PlatformWrite> Writes { get; }

    /// <summary>The exceptions so far that no server caused, such as a process that exited.</summary>
    IReadOnlyList<string> Violations => [];

    /// <summary>Creates the objects of <see cref="GeneratedHistory.Prerequisites"/> and their namespaces.</summary>
    Task CreateAsync(string prerequisites);

    /// <summary>Returns what <c>gitopskafka plan --with-kafka</c> reports for files that are not pushed.</summary>
    Task<PlanPreview> PlanAsync(ImmutableSortedDictionary<string, string> files);

    /// <summary>Pushes a commit and triggers the reconciler, as a Git webhook does.</summary>
    /// <returns>The SHA of the commit.</returns>
    Task<string> PushAsync(HistoryStep step);

    Task CauseAsync(Incident incident);

    /// <summary>Waits until the platform is at rest, which includes a change that is blocked or has failed.</summary>
    /// <returns>False if the platform still changes at the deadline.</returns>
    Task<bool> SettleAsync();

    /// <summary>Lets time pass. Real servers may shorten the wait.</summary>
    Task WaitAsync(TimeSpan duration);

    /// <summary>
    /// Acts as the applications: writes records to each empty topic, and commits a group's position in it.
    /// </summary>
    Task UseTopicsAsync();

    Task<PlatformSnapshot> SnapshotAsync();

    /// <summary>Returns the ready resources that contradict a value outside the snapshot, such as a password.</summary>
    ImmutableArray<Failure> FindHiddenContradictions() => [];

    /// <summary>Returns the problems that <c>gitopskafka status -A</c> reports, one line for each.</summary>
    Task<ImmutableArray<string>> FindProblemsAsync();
}
