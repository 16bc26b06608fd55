namespace GitOpsKafka.Worker.Deletions;

/// <summary>Finds who still uses the object of a resource whose deletion is delayed. Thread-safe.</summary>
internal interface IClientReader
{
    string Kind { get; }

    /// <summary>
    /// Describes the clients in clauses that change only when the clients do. If a server does not respond, the result
    /// says that they are unknown.
    /// </summary>
    Task<string> DescribeAsync(KubeObject live, CancellationToken cancellationToken);

    /// <summary>Returns what distinguishes the object from a later one with its name, or null if unknown.</summary>
    Task<string?> ReadIdAsync(KubeObject live, CancellationToken cancellationToken) => Task.FromResult<string?>(null);
}
