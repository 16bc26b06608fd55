namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>Identifies one write of a process. It is the same in each run until a fault occurs. Immutable.</summary>
/// <param name="Operation">The request, such as <c>apply</c>, <c>add-voter</c> or <c>change.started</c>.</param>
/// <param name="Target">The object, which starts with its kind and a slash.</param>
/// <param name="Occurrence">Counts the writes that are equal in all other members, starting at 1.</param>
internal sealed record ProcessWrite(
    string Process,
    WriteChannel Channel,
    string Operation,
    string Target,
    int Occurrence
)
{
    public string TargetKind => Target[..Target.IndexOf('/', StringComparison.Ordinal)];

    /// <summary>The write without the names of its objects.</summary>
    public string Kind => $"{Operation} {TargetKind}";

    public bool IsDeletion =>
        Channel != WriteChannel.EventTopic
        && (
            Operation.StartsWith("delete", StringComparison.Ordinal)
            || Operation.StartsWith("remove", StringComparison.Ordinal)
            || Operation == "release"
        );

    public override string ToString() => $"{Process}:{Operation}:{Target}#{Occurrence}";
}

/// <summary>The kind of server that receives a write.</summary>
internal enum WriteChannel
{
    Kubernetes,
    Kafka,
    Connect,
    Registry,
    Backup,
    EventTopic,
}
