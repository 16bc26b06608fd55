namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>An installation, on simulated or real servers, that tracks the sources of a history.</summary>
internal interface IPushPlatform
{
    /// <summary>The incidents that <see cref="CauseAsync"/> supports.</summary>
    IReadOnlyList<Incident> Incidents { get; }

    TimeSpan Elapsed { get; }

    TimeSpan ConvergenceTimeout { get; }

    /// <summary>Triggers a poll, as a Git webhook does.</summary>
    void NotifyPush();

    /// <summary>Causes an incident. A process that it ends restarts during a later wait.</summary>
    Task CauseAsync(Incident incident);

    /// <summary>Approves the deletions that wait because of a force push.</summary>
    Task ApproveDeletionsAsync();

    /// <summary>Lets time pass. Real servers may shorten the wait.</summary>
    Task WaitAsync(double seconds);

    /// <summary>Gives the installation the time to recover, to read the heads and to finish its deletions.</summary>
    /// <returns>Whether that time is certain to have been enough.</returns>
    Task<bool> SettleAsync();

    /// <summary>
    /// Returns the objects that exist in the servers by name, each with a value that changes if it is recreated.
    /// </summary>
    Task<Dictionary<string, string>> ObserveAsync();

    /// <summary>Returns the names of the topic, user, subject and connector resources in Kubernetes.</summary>
    Task<List<string>> ListResourcesAsync();
}
