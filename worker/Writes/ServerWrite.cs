namespace GitOpsKafka.Worker.Writes;

/// <summary>One request that modifies Kafka, Kafka Connect or Kubernetes. Immutable.</summary>
/// <param name="Server">The resource of the server.</param>
/// <param name="Operation">A fixed name, such as <c>add-voter</c>.</param>
/// <param name="Description">One line without configuration values, because those can be secrets.</param>
internal sealed record ServerWrite(ResourceKey Server, string Operation, string Description)
{
    public const string UpdateCertificates = "update-certificates";

    /// <summary>
    /// Whether the write is sent even if the spool is full. A quorum without a voter or a broker with an expired
    /// certificate can be the reason why the spool does not drain.
    /// </summary>
    public bool IsUrgent { get; init; } = Operation is "add-voter" or "remove-voter" or "reload" or UpdateCertificates;

    /// <summary>Whether the write is sent while its event is being stored, because a delay could cause an outage.</summary>
    public bool CannotWait { get; init; }
}
