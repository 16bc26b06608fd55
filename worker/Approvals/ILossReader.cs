namespace GitOpsKafka.Worker.Approvals;

/// <summary>Finds what a change that waits for an approval would destroy. Thread-safe.</summary>
internal interface ILossReader
{
    /// <summary>Describes the records of a resource. If a server does not respond, the result says so.</summary>
    /// <returns>Null for a kind that this reader does not know.</returns>
    Task<string?> DescribeAsync(KubeObject live, CancellationToken cancellationToken);
}
